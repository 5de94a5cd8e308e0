package io.arewealive.spring;

import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.part.Registration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.aopalliance.intercept.MethodInvocation;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.convert.DurationStyle;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.scheduling.annotation.Scheduled;

/** The candidacies and jobs of the annotated methods, from the moment the application is ready until it stops. Thread-safe. */
final class ActiveTasks {

    private final Failover failover;
    private final ConfigurableEnvironment environment;
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final RunningCalls calls = new RunningCalls();
    private final Map<String, Leadership> leaderOnly = new ConcurrentHashMap<>();
    private final List<Leadership> whileLeader = new CopyOnWriteArrayList<>();
    private final Map<String, Registration> jobs = new ConcurrentHashMap<>();

    ActiveTasks(Failover failover, ConfigurableEnvironment environment) {
        this.failover = failover;
        this.environment = environment;
    }

    void register(ConfigurableListableBeanFactory beans) {
        TaskMethod.findAll(beans, LeaderOnly.class).forEach(task -> leadership(task.annotation()));
        TaskMethod.findAll(beans, WhileLeader.class).forEach(this::runWhileLeader);
        TaskMethod.findAll(beans, ClusterScheduled.class).forEach(this::schedule);
        if (!whileLeader.isEmpty() || !jobs.isEmpty()) {
            keepProcessAlive();
        }
    }

    /** As with {@code @Scheduled}, an application without a web server must not end while it has tasks. The node has only daemon threads. */
    private void keepProcessAlive() {
        var thread = new Thread(stopped::join, "awa-keep-alive");
        thread.setDaemon(false);
        thread.start();
    }

    void proceedIfLeader(LeaderOnly annotation, MethodInvocation invocation) throws Throwable {
        calls.run(() -> {
            if (leadership(annotation).isLeader()) {
                invocation.proceed();
            }
        });
    }

    /**
     * Interrupts leader tasks and jobs. Calls of {@link LeaderOnly} methods keep their leaderships, so that no other instance begins the
     * same work meanwhile. The result completes when all calls have ended.
     */
    CompletableFuture<?> stop() {
        stopped.complete(true);
        jobs.values().forEach(Registration::close);
        CompletableFuture<?> ended = calls.close();
        whileLeader.forEach(Leadership::close);
        return ended.thenRun(() -> leaderOnly.values().forEach(Leadership::close));
    }

    private Leadership leadership(LeaderOnly annotation) {
        return leaderOnly.computeIfAbsent(annotation.value(), name -> failover.leadership(resolve(name)));
    }

    private void runWhileLeader(TaskMethod<WhileLeader> task) {
        task.requireOptionalParameter(long.class);
        Leadership leadership = failover.leadership(resolve(task.annotation().value()));
        whileLeader.add(leadership);
        leadership.whileLeader(token -> calls.run(() -> task.invoke(token)));
    }

    private void schedule(TaskMethod<ClusterScheduled> task) {
        task.requireOptionalParameter(Instant.class, JobRun.class);
        String name = resolve(task.annotation().name());
        String cron = resolve(task.annotation().cron());
        if (cron.equals(Scheduled.CRON_DISABLED)) {
            return;
        }
        if (jobs.containsKey(name)) {
            throw new IllegalStateException("@ClusterScheduled method " + task.method()
                    + " must have a unique name, but another job is named " + name);
        }
        Schedule schedule =
                Schedule.cron(cron, ZoneId.of(resolve(task.annotation().zone())));
        String lease = resolve(task.annotation().lease());
        JobOptions options = lease.isEmpty()
                ? JobOptions.DEFAULT
                : JobOptions.DEFAULT.withLease(DurationStyle.detectAndParse(lease));
        jobs.put(name, failover.schedule(name, schedule, options, run -> {
            if (!calls.run(() -> task.invoke(task.takes(JobRun.class) ? run : run.due()))) {
                throw new InterruptedException("the application stopped before the run began");
            }
        }));
    }

    private String resolve(String text) {
        return environment.resolveRequiredPlaceholders(text);
    }
}
