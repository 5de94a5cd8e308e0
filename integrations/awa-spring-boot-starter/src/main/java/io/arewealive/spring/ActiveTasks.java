package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.failover.JobInterceptor;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobRun;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.Schedule;
import io.arewealive.part.Registration;
import io.arewealive.spi.LeaderCalls;
import io.arewealive.status.Problem;
import io.micrometer.observation.ObservationRegistry;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInvocation;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.FactoryBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.ConfigurableEnvironment;

/**
 * Manages the leadership candidacies and jobs of the annotated methods, from the moment the application is ready until
 * it stops. Thread-safe.
 */
final class ActiveTasks {

    private static final Log LOG = LogFactory.getLog("io.arewealive");
    private static final int MAX_NAMED = 10;
    private static final String SHUTDOWN_PHASE = "spring.lifecycle.timeout-per-shutdown-phase";
    private static final Duration MAX_STOP_TIMEOUT = Duration.ofDays(1);

    private final Awa awa;
    private final ConfigurableListableBeanFactory beans;
    private final UnaryOperator<String> resolver;
    private final ConfigurableEnvironment environment;
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
    private final RunningCalls calls = new RunningCalls();
    private final Map<String, Leadership> leaderOnly = new ConcurrentHashMap<>();
    private final List<Leadership> whileLeader = new CopyOnWriteArrayList<>();
    private final Map<String, Registration> jobs = new ConcurrentHashMap<>();

    private final Set<List<?>> registered = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean isKeptAlive = new AtomicBoolean();
    private final Set<Problem> mistakes = new CopyOnWriteArraySet<>();
    private final SkippedCalls skipped;
    private final TaskInvocations invocations;
    private boolean isReplaced;

    /** The running calls of {@link LeaderOnly} methods, counted by leadership name. */
    private final RunningCalls leaderCalls = new RunningCalls();

    /** The balancing group of each leadership, by leadership name. */
    private final Map<String, String> groups = new ConcurrentHashMap<>();

    ActiveTasks(
            Awa awa,
            ConfigurableListableBeanFactory beans,
            UnaryOperator<String> resolver,
            ConfigurableEnvironment environment) {
        this.awa = awa;
        this.beans = beans;
        this.resolver = resolver;
        this.environment = environment;
        this.skipped = new SkippedCalls(awa);
        this.invocations = beans.getBean(TaskProxyPostProcessor.class).invocations();
    }

    void register() {
        TaskMethod.typesOf(beans).forEach(this::register);
    }

    /**
     * Registers the annotated methods of a singleton bean that is created after the application is ready, such as a
     * lazy bean. Before the bean was created, only its declared type could be searched. The bean's actual class may
     * have more annotated methods.
     */
    void created(String name, Object bean) {
        if (!ScopedProxyUtils.isScopedTarget(name)
                && beans.containsBeanDefinition(name)
                && beans.getBeanDefinition(name).isSingleton()
                && !(bean instanceof FactoryBean)) {
            register(name, AopProxyUtils.ultimateTargetClass(bean));
        }
    }

    private void register(String bean, Class<?> type) {
        findNew(bean, type, LeaderOnly.class).forEach(task -> {
            checkAsync(task);
            TaskWarnings.checkProfile(task);
            TaskWarnings.checkFirstCall(task, resolver);
            skipped.of(task.method(), leadership(task.annotation()).name());
        });
        findNew(bean, type, WhileLeader.class).forEach(this::runWhileLeader);
        findNew(bean, type, ClusterScheduled.class).forEach(this::schedule);
        if ((!whileLeader.isEmpty() || !jobs.isEmpty()) && !isKeptAlive.getAndSet(true)) {
            keepProcessAlive();
        }
    }

    private void checkAsync(TaskMethod<?> task) {
        TaskProblems.ofWovenAsync(task, beans)
                .filter(mistakes::add)
                .ifPresent(problem -> TaskWarnings.log(task, problem));
    }

    /** Returns the problems of methods that are skipped or not protected. */
    Stream<Problem> problems() {
        return Stream.concat(mistakes.stream(), skipped.problems().stream());
    }

    private <A extends Annotation> List<TaskMethod<A>> findNew(String bean, Class<?> type, Class<A> annotation) {
        return TaskMethod.findIn(() -> beans.getBean(bean), type, annotation).stream()
                .filter(task -> registered.add(List.of(
                        bean,
                        annotation,
                        task.method().getName(),
                        List.of(task.method().getParameterTypes()))))
                .toList();
    }

    /**
     * Starts a non-daemon thread that keeps the JVM alive until {@link #stop}. As with {@code @Scheduled}, an
     * application without a web server must not exit while it has tasks, and the node has only daemon threads.
     */
    private void keepProcessAlive() {
        var thread = new Thread(stopped::join, "awa-keep-alive");
        thread.setDaemon(false);
        thread.start();
    }

    void proceedIfLeader(Method method, LeaderOnly annotation, MethodInvocation invocation) throws Throwable {
        if (invocations.isTask(invocation)) { // AWA has already chosen this instance for the job or leader task
            invocation.proceed();
            return;
        }
        calls.run("the method " + invocation.getMethod().getName(), () -> {
            Leadership leadership = leadership(annotation);
            leaderCalls.runEvenIfClosed(leadership.name(), () -> {
                SkippedCalls.Calls history = skipped.of(method, leadership.name());
                Optional<Registration> call = beginCall(leadership);
                if (call.isEmpty()) {
                    history.skipped();
                    return;
                }
                try {
                    history.executed();
                    invocation.proceed();
                } finally {
                    call.get().close();
                }
            });
        });
    }

    /** Begins a call for which the next leader waits. A node for tests only checks the leadership. */
    private static Optional<Registration> beginCall(Leadership leadership) {
        if (leadership instanceof LeaderCalls tracked) {
            return tracked.beginCall();
        }
        return leadership.isLeader() ? Optional.of(() -> {}) : Optional.empty();
    }

    /**
     * Begins the shutdown: interrupts the leader tasks, and prevents new job runs.
     *
     * <p>This instance keeps a leadership while one of its {@link LeaderOnly} calls is running, so that no other
     * instance starts the same work in the meantime. A leader task that uses the same leadership is interrupted only
     * after those calls have returned.
     *
     * @return a future that completes when all calls have returned
     */
    CompletableFuture<?> stop() {
        stopped.complete(true);
        skipped.close();
        jobs.values().forEach(Registration::close);
        CompletableFuture<?> ended = calls.close();
        List<String> inUse = leaderCalls.names();
        whileLeader.stream().filter(each -> !inUse.contains(each.name())).forEach(Leadership::close);
        synchronized (leaderCalls) { // no call may start during the handover
            var unused = leaderCalls.close().thenRun(this::handOver);
        }
        logWait(ended);
        return ended.thenRun(() -> endCandidacies(leaderOnly.values()));
    }

    /**
     * Withdraws this instance from its leader elections. Spring's scheduler has already stopped on this instance, so
     * another instance must take over the {@link LeaderOnly} calls.
     *
     * <p>There is one exception. This instance keeps a {@code LeaderOnly} leadership that has no other candidate,
     * because tasks that are still finishing may need the leadership.
     */
    private void handOver() {
        endCandidacies(whileLeader);
        for (LeadershipStatus status : awa.status().leaderships()) {
            endCandidacies(leaderOnly.values().stream()
                    .filter(each -> each.name().equals(status.name())
                            && status.candidates().size() > 1)
                    .toList());
        }
    }

    private synchronized void endCandidacies(Collection<Leadership> leaderships) {
        if (!isReplaced) {
            leaderships.forEach(Leadership::close);
        }
    }

    /**
     * Called when the context has restarted and a new {@code ActiveTasks} replaces this object. Closes every leadership
     * that has a leader task, even if {@link LeaderOnly} methods share that leadership. Afterward, this object closes
     * no more leaderships.
     *
     * <p>A leadership without a leader task may still be open, because a {@code LeaderOnly} call from before the
     * restart is still running. The new {@code ActiveTasks} then receives the same {@link Leadership} object. This
     * object must therefore not close that leadership when the old call returns.
     */
    synchronized void replace() {
        endCandidacies(whileLeader);
        isReplaced = true;
    }

    /**
     * Returns a future that completes when no {@link LeaderOnly} call needs its leadership any more. Call this method
     * only after {@link #stop}.
     */
    CompletableFuture<?> leaderCallsEnded() {
        return leaderCalls.close();
    }

    boolean isStopped() {
        return stopped.isDone();
    }

    private void logWait(CompletableFuture<?> ended) {
        List<String> names = calls.names();
        if (!names.isEmpty()) {
            LOG.info("shutdown is waiting up to " + shutdownPhase(environment).toSeconds() + " s (" + SHUTDOWN_PHASE
                    + ") for "
                    + String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMED)))
                    + (names.size() > MAX_NAMED ? " and others" : "") + "; jobs are interrupted after "
                    + stopTimeout(environment).toSeconds() + " s");
            var unused = ended.thenRun(() -> LOG.info("all jobs and leader tasks have stopped"));
        }
    }

    private Leadership leadership(LeaderOnly annotation) {
        return leaderOnly.computeIfAbsent(annotation.value(), name -> leadership(resolver.apply(name)));
    }

    private Leadership leadership(String name) {
        String group = groups.get(name);
        return group == null
                ? awa.leadership(name)
                : awa.leadership(name, LeadershipOptions.DEFAULT.withBalancingGroup(group));
    }

    private void runWhileLeader(TaskMethod<WhileLeader> task) {
        task.requireOptionalParameter(long.class);
        checkAsync(task);
        String name = resolver.apply(task.annotation().value());
        String group = resolver.apply(task.annotation().balancingGroup());
        if (!group.isEmpty() && !groups.computeIfAbsent(name, unused -> group).equals(group)) {
            throw new IllegalStateException(
                    task.description() + " has the balancing group " + group + ", but another method of the"
                            + " leadership " + name + " has " + groups.get(name) + "; use the same balancing group"
                            + " for both");
        }
        Leadership leadership = leadership(name);
        whileLeader.add(leadership);
        leadership.whileLeader(token -> calls.run(
                "the leader task " + name,
                () -> invocations.run(task.method(), () -> task.invokeUnscoped(token, leadership::isLeader))));
    }

    private void schedule(TaskMethod<ClusterScheduled> task) {
        task.requireOptionalParameter(Instant.class, JobRun.class);
        var attributes = new JobAttributes(task.annotation(), resolver);
        try {
            attributes.schedule().ifPresent(schedule -> schedule(task, schedule, attributes));
        } catch (IllegalArgumentException | DateTimeException e) {
            throw new IllegalArgumentException(task.description() + " is invalid: " + e.getMessage(), e);
        }
    }

    private void schedule(TaskMethod<ClusterScheduled> task, Schedule schedule, JobAttributes attributes) {
        String name = resolver.apply(task.annotation().name());
        if (jobs.containsKey(name)) {
            throw new IllegalStateException(
                    task.description() + " must have a unique name, but another job is named " + name);
        }
        new SpringSchedules(beans, resolver).check(task); // a lazy bean's class may not have been known at startup
        checkAsync(task);
        TaskWarnings.checkZone(task, attributes, ZoneId.systemDefault());
        JobOptions options = attributes.options().withStopTimeout(stopTimeout(environment));
        for (JobInterceptor interceptor : interceptors(task)) {
            options = options.withInterceptor(interceptor);
        }
        JobTask job =
                run -> invocations.run(task.method(), () -> task.invoke(task.takes(JobRun.class) ? run : run.due()));
        jobs.put(name, awa.schedule(name, schedule, options, job));
    }

    private List<JobInterceptor> interceptors(TaskMethod<?> task) {
        List<JobInterceptor> all = new ArrayList<>();
        all.add((job, run, next) -> calls.runEvenIfClosed("the job " + job, () -> next.run(run)));
        beans.getBeanProvider(ObservationRegistry.class)
                .ifUnique(registry -> all.add(new JobObservation(registry, task)));
        beans.getBeanProvider(JobInterceptor.class).orderedStream().forEach(all::add);
        return all;
    }

    /**
     * Returns how long a job run may continue at shutdown before it is interrupted: 90 % of Spring's shutdown phase.
     * The remaining time lets an interrupted run finish while the beans still work.
     */
    static Duration stopTimeout(ConfigurableEnvironment environment) {
        return limited(shutdownPhase(environment).multipliedBy(9).dividedBy(10));
    }

    static Duration phaseTimeout(ConfigurableEnvironment environment) {
        return limited(shutdownPhase(environment));
    }

    private static Duration shutdownPhase(ConfigurableEnvironment environment) {
        return Binder.get(environment)
                .bind(SHUTDOWN_PHASE, Duration.class)
                .orElse(Duration.ofSeconds(30))
                .abs();
    }

    private static Duration limited(Duration timeout) {
        return timeout.compareTo(MAX_STOP_TIMEOUT) > 0 ? MAX_STOP_TIMEOUT : timeout;
    }
}
