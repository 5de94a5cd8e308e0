package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.failover.JobState;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.commons.logging.LogFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Reports annotated methods that cannot run because the application has started but does not become ready. Thread-safe.
 */
final class ReadyWait {
    /** How long a normal startup may take to become ready. Only longer waits are reported. */
    private static final Duration USUAL_WAIT = Duration.ofSeconds(10);

    private static final String REMEDY =
            "if an ApplicationRunner or CommandLineRunner blocks, move its work to another thread";

    private final Awa awa;
    private final ConfigurableListableBeanFactory beans;
    private final UnaryOperator<String> resolver;
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Optional<Problem> problem = Optional.empty();

    ReadyWait(Awa awa, ConfigurableListableBeanFactory beans, UnaryOperator<String> resolver) {
        this.awa = awa;
        this.beans = beans;
        this.resolver = resolver;
    }

    void begin() {
        var thread = new Thread(this::watch, "awa-ready-wait");
        thread.setDaemon(true);
        thread.start();
    }

    void end() {
        ended.countDown();
    }

    Optional<Problem> problem() {
        Optional<Problem> current = problem;
        return ended.getCount() > 0 ? current : Optional.empty();
    }

    private void watch() {
        try {
            while (!ended.await(USUAL_WAIT.toSeconds(), TimeUnit.SECONDS)) {
                // Report the delay only if there is a quorum. Without a quorum, no annotated method could run anyway.
                // The missing quorum may even cause the delay, if an ApplicationRunner is waiting for a lock.
                if (awa.status().quorum()) {
                    reportUntilEnd();
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void reportUntilEnd() throws InterruptedException {
        List<TaskMethod<?>> tasks = new ArrayList<>(TaskMethod.findAll(beans, ClusterScheduled.class));
        tasks.addAll(TaskMethod.findAll(beans, WhileLeader.class));
        tasks.addAll(TaskMethod.findAll(beans, LeaderOnly.class));
        tasks.removeIf(task -> workOf(task).isEmpty());
        if (tasks.isEmpty()) {
            return;
        }
        LogFactory.getLog("io.arewealive")
                .warn(tasks.get(0).description() + (tasks.size() == 1 ? "" : " and " + (tasks.size() - 1) + " more")
                        + " cannot run on this instance yet: there is no ApplicationReadyEvent "
                        + USUAL_WAIT.toSeconds() + " s after startup; " + REMEDY);
        List<String> work =
                tasks.stream().flatMap(task -> workOf(task).stream()).toList();
        do {
            problem = Optional.of(describe(work, awa.status()));
        } while (!ended.await(1, TimeUnit.SECONDS));
    }

    /** Returns a description of the method's job or leadership, or empty if the job is disabled. */
    private Optional<String> workOf(TaskMethod<?> task) {
        if (task.annotation() instanceof ClusterScheduled job) {
            return new JobAttributes(job, resolver).schedule().map(unused -> "the job " + resolver.apply(job.name()));
        }
        String name = task.annotation() instanceof WhileLeader leader
                ? leader.value()
                : ((LeaderOnly) task.annotation()).value();
        return Optional.of("the leadership " + resolver.apply(name));
    }

    /**
     * Creates the problem. It is only informational if other instances run all of the work, as during a deployment,
     * because no work is skipped then.
     */
    private static Problem describe(List<String> work, ClusterStatus status) {
        Set<String> served = new HashSet<>();
        status.jobs().stream()
                .filter(job -> job.state() != JobState.UNREGISTERED)
                .forEach(job -> served.add("the job " + job.name()));
        status.leaderships().stream()
                .filter(leadership -> leadership.leader().isPresent())
                .forEach(leadership -> served.add("the leadership " + leadership.name()));
        Optional<String> unserved =
                work.stream().filter(each -> !served.contains(each)).findFirst();
        return new Problem(
                ProblemCode.TASKS_NOT_STARTED,
                unserved.isPresent() ? Severity.WARNING : Severity.INFO,
                status.viewer(),
                "its application has started but is not ready, so its annotated methods do not run"
                        + unserved.map(each -> ", and no other instance has " + each)
                                .orElse(""),
                REMEDY);
    }
}
