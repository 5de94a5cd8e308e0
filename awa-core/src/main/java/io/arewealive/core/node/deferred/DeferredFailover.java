package io.arewealive.core.node.deferred;

import io.arewealive.core.failover.NodeFailover;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Driver;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.WorkNames;
import io.arewealive.part.Registration;
import io.arewealive.spi.ApplicationLifecycle;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks jobs and candidacies, and queues them until the node has started. Locks and hooks wait for the node.
 * Thread-safe.
 */
final class DeferredFailover implements Failover, ApplicationLifecycle {

    private final DeferredStart start;

    /** The open candidacies from before the startup, because each name must keep returning the same object. */
    private final Map<String, DeferredLeadership> early = new ConcurrentHashMap<>();

    DeferredFailover(DeferredStart start) {
        this.start = start;
    }

    @Override
    public Leadership leadership(String name, LeadershipOptions options) {
        WorkNames.require(name);
        Objects.requireNonNull(options, "options");
        start.requireOpen();
        DeferredLeadership deferred = early.compute(
                name,
                (key, known) -> known != null || start.ifStarted().isPresent()
                        ? known
                        : new DeferredLeadership(name, start, closed -> early.remove(name, closed)));
        if (deferred == null) {
            return await().leadership(name, options);
        }
        deferred.enter(options);
        return deferred;
    }

    @Override
    public Optional<String> leaderOf(String name) {
        WorkNames.require(name);
        return start.poll().flatMap(node -> node.failover().leaderOf(name));
    }

    @Override
    public boolean isLeader(String name) {
        WorkNames.require(name);
        return start.poll().filter(node -> node.failover().isLeader(name)).isPresent();
    }

    @Override
    public Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(task, "task");
        WorkNames.requireOfJob(name);
        DueTimes unused = DueTimes.of(schedule, options); // rejects an invalid schedule
        return start.register(node -> node.failover().schedule(name, schedule, options, task));
    }

    @Override
    public Registration addHook(String name, String leadership, Driver driver) {
        return await().addHook(name, leadership, driver);
    }

    @Override
    public LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) throws Exception {
        return await().attemptRun(name, atMost, task);
    }

    @Override
    public Optional<ClusterLock> tryLock(String name, Duration atMost) {
        return await().tryLock(name, atMost);
    }

    @Override
    public LockAttempt attemptLock(String name, Duration atMost) {
        return await().attemptLock(name, atMost);
    }

    @Override
    public LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        Duration remaining = start.ifStarted().isPresent()
                ? timeout
                : start.awaitEnd(timeout).orElse(Duration.ZERO);
        return await().awaitLock(name, atMost, remaining);
    }

    @Override
    public long lostLeases() {
        return start.ifStarted().map(node -> node.failover().lostLeases()).orElse(0L);
    }

    @Override
    public void awaitFirstJoin() {
        await().awaitFirstJoin();
    }

    @Override
    public boolean wasLockedWithin(String name, Duration period, Duration atLeast) {
        return await().wasLockedWithin(name, period, atLeast);
    }

    @Override
    public void callerShutsDown() {
        start.whenStarted(node -> node.failover().callerShutsDown());
    }

    @Override
    public void finishJobs(Duration stopTimeout, Duration timeout) {
        start.whenStarted(node -> node.failover().finishJobs(stopTimeout, timeout));
    }

    @Override
    public void finishLeaderTasks(Duration stopTimeout) {
        start.whenStarted(node -> node.failover().finishLeaderTasks(stopTimeout));
    }

    private NodeFailover await() {
        return start.await().failover();
    }
}
