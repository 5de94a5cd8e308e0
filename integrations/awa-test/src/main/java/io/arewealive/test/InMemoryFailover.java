package io.arewealive.test;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Driver;
import io.arewealive.failover.Failover;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobTask;
import io.arewealive.failover.LeaderTask;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.LeadershipOptions;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.failover.LockAttempt;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.WorkNames;
import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Implements the leaderships, schedules and locks of an in-memory node. Callers of methods that are not part of
 * {@link Failover} must hold the node's monitor.
 */
final class InMemoryFailover implements Failover {

    private final NodeContext node;
    private final TaskThreads threads;
    private final EventListeners events;
    private final InMemoryJobs jobs;
    private final Locks locks;
    private final Map<String, Election> elections = new TreeMap<>();

    InMemoryFailover(NodeContext node, TaskThreads threads, EventListeners events, InMemoryJobs jobs, Locks locks) {
        this.node = node;
        this.threads = threads;
        this.events = events;
        this.jobs = jobs;
        this.locks = locks;
    }

    @Override
    public Leadership leadership(String name, LeadershipOptions options) {
        Objects.requireNonNull(options, "options");
        return node.compute(() -> election(name).join());
    }

    @Override
    public Optional<String> leaderOf(String name) {
        WorkNames.require(name);
        return node.read(() -> Optional.ofNullable(elections.get(name)).flatMap(Election::leaderName));
    }

    @Override
    public boolean isLeader(String name) {
        return leaderOf(name).equals(Optional.of(InMemoryAwa.NODE));
    }

    @Override
    public Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        Objects.requireNonNull(options, "options");
        Objects.requireNonNull(task, "task");
        WorkNames.requireOfJob(name);
        return node.compute(() -> {
            node.requireOpen();
            return jobs.register(name, schedule, options, task);
        });
    }

    @Override
    public LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) throws Exception {
        LockAttempt attempt = node.compute(() -> locks.attemptForTask(checkedLock(name), atMost));
        if (attempt instanceof LockAttempt.Acquired acquired) {
            boolean wasLost;
            try (ClusterLock lock = acquired.lock()) {
                try {
                    task.run(lock.token());
                } finally {
                    wasLost = node.compute(() -> locks.endTask(lock));
                    if (wasLost) {
                        threads.restoreStop();
                    }
                }
            }
            if (wasLost) {
                throw new InterruptedException("the lock " + name + " was lost while its task was running");
            }
        }
        return attempt;
    }

    @Override
    public Optional<ClusterLock> tryLock(String name, Duration atMost) {
        return attemptLock(name, atMost).acquired();
    }

    @Override
    public LockAttempt attemptLock(String name, Duration atMost) {
        return node.compute(() -> locks.attempt(checkedLock(name), atMost));
    }

    @Override
    public LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        return Polling.until(() -> attemptLock(name, atMost), LockAttempt.Acquired.class::isInstance, timeout);
    }

    @Override
    public long lostLeases() {
        return 0;
    }

    @Override
    public Registration addHook(String name, String leadership, Driver driver) {
        throw InMemoryAwa.unsupported("failover().addHook()");
    }

    void interruptLockedTasks() {
        locks.interruptTasks();
    }

    Registration holdLockElsewhere(String name) {
        return locks.holdElsewhere(checkedLock(name));
    }

    Election election(String name) {
        return elections.computeIfAbsent(checked(name), key -> new Election(key, node, threads, events));
    }

    Collection<Election> elections() {
        return elections.values();
    }

    List<LeadershipStatus> leaderships() {
        return elections.values().stream()
                .flatMap(election -> election.status().stream())
                .toList();
    }

    /** Checks that the name is valid and the node is open, and returns the name. */
    private String checked(String name) {
        WorkNames.require(name);
        node.requireOpen();
        return name;
    }

    private String checkedLock(String name) {
        WorkNames.requireOfLock(name);
        node.requireOpen();
        return name;
    }
}
