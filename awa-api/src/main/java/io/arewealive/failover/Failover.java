package io.arewealive.failover;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Optional;

/**
 * Leader election, scheduled jobs and locks: work that must run on only one node of the cluster at a time.
 *
 * <pre>{@code
 * Failover failover = awa.failover();
 * failover.leadership("import").whileLeader(token -> consume(queue));
 * failover.schedule("report", Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin")), due -> report(due));
 * failover.tryRun("cleanup", Duration.ofMinutes(5), token -> cleanUp());
 * }</pre>
 *
 * <p>Methods are thread-safe. A name consists of 1 to 64 letters, digits, {@code .}, {@code _} and {@code -}, does not begin with
 * {@code -}, and is not {@code .} or {@code ..}; other names cause an {@link IllegalArgumentException}. The name of a job
 * may also contain {@code :}. That of a lock may have up to 255 bytes, and any characters but {@code /}, spaces and control characters: {@code order:42}.
 */
public interface Failover {

    /** Joins the election for a leadership with default options; see {@link #leadership(String, LeadershipOptions)}. */
    default Leadership leadership(String name) {
        return leadership(name, LeadershipOptions.DEFAULT);
    }

    /**
     * Joins the election for a leadership and returns immediately. This node remains a candidate until the returned
     * object is closed.
     *
     * <p>Electing a leader needs a quorum. Calling this again with the same name returns the same leadership and
     * replaces its options.
     *
     * <p>Nodes with a task ({@link Leadership#whileLeader}) or a driver for the leadership are elected before nodes
     * where a program only listens or calls {@link Leadership#isLeader}: while one of the former is online, the latter
     * do not become the leader. To read the current leader, use {@link #leaderOf}.
     *
     * @param name the same on all nodes that compete for this leadership
     */
    Leadership leadership(String name, LeadershipOptions options);

    /**
     * Returns the name of the current leader. Unlike {@link #leadership}, this does not make the calling node a
     * candidate, so health pages and metrics can call it on every node.
     *
     * @return empty if there is no leader, or if this node cannot know the leader because it has no quorum
     */
    default Optional<String> leaderOf(String name) {
        return Optional.empty();
    }

    /**
     * Returns whether this node is the leader now, with the guarantee of {@link Leadership#isLeader}: it is never true
     * on two nodes at the same time. Comparing {@link #leaderOf} with this node's name does not give that guarantee.
     * Does not make this node a candidate.
     */
    default boolean isLeader(String name) {
        return false;
    }

    /**
     * Schedules a job. Each scheduled run executes on one of the nodes that registered the job.
     *
     * <p>A scheduled run does not start twice, unless {@link JobOptions} ask for that or the cluster loses its data. If
     * the node ends during a run, the outcome of that run remains unknown. A run holds a
     * {@linkplain JobOptions#withLease lease}, which its node renews, and the next run waits until it has ended or its
     * lease has expired. A run that loses its lease is interrupted and counts as failed. It overlaps with the next one
     * if it does not end in time, or if its process was suspended meanwhile; only
     * {@linkplain JobRun#token its fencing token} tells them apart then. Nodes of versions without such leases wait
     * only while the node of a run is online.
     *
     * @param name identifies the job in the cluster; registering the name again on this node replaces the previous
     *     registration
     * @return unregisters the job on this node when closed, and interrupts a run in progress, after
     *     {@link JobOptions#withStopTimeout} if that is set. The interrupted run is recorded as failed, but raises an alert
     *     only if it has exceeded a stop timeout
     * @throws IllegalArgumentException if the name or the cron expression is invalid
     */
    Registration schedule(String name, Schedule schedule, ScheduledTask task);

    /**
     * As {@link #schedule(String, Schedule, ScheduledTask)}, with options, and with a task that can read the fencing
     * token of its run.
     *
     * @throws UnsupportedOperationException if an implementation outside of AWA does not override this method
     */
    default Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task) {
        throw new UnsupportedOperationException(getClass().getName() + " does not support jobs with options");
    }

    /**
     * Adds callbacks that run when this node gains or loses a leadership, and joins the election for it.
     *
     * <p>The driver is called once immediately with the current state, and then for every change.
     *
     * @param name the name of the driver; a driver added earlier under the same name on this node is stopped and
     *     replaced
     * @param leadership the leadership to follow; {@link LeadershipStatus#MASTER} is the leadership that every cluster
     *     has
     * @return stops and removes the driver when closed; {@code close} waits for the driver to stop, limited by
     *     {@link Driver#timeout}
     */
    default Registration addHook(String name, String leadership, Driver driver) {
        return addDriver(name, leadership, driver);
    }

    /** @deprecated Use {@link #addHook(String, String, Driver)}. */
    @Deprecated
    Registration addDriver(String name, String leadership, Driver driver);

    /**
     * Reports to a driver in another process whether this node is the leader, and for how long that is guaranteed. The
     * driver calls this repeatedly.
     *
     * <p>If this process ends or hangs, other nodes wait until its lease has expired, and then for the time that the
     * driver may take to stop. If this node already holds the leadership when the first such driver calls, it gives the
     * leadership up and acquires it again, so that this rule applies.
     *
     * @param status the status of the driver: its name, leadership, state and token
     * @param stop how long the driver may take to stop; 1 s to 1 h
     * @param wait how long to wait for a change of the leadership
     * @throws IllegalArgumentException if this node itself has a driver of this name, if 64 drivers in other processes
     *     are registered here, or if the leadership belongs to a package
     */
    default Attendance pollRemoteHook(DriverStatus status, Duration stop, Duration wait) throws InterruptedException {
        return attend(status, stop, wait);
    }

    /** @deprecated Use {@link #pollRemoteHook(DriverStatus, Duration, Duration)}. */
    @Deprecated
    Attendance attend(DriverStatus status, Duration stop, Duration wait) throws InterruptedException;

    /** Unregisters a driver in another process that has stopped everything it had started. */
    default void removeRemoteHook(String driver) {
        dismiss(driver);
    }

    /** @deprecated Use {@link #removeRemoteHook(String)}. */
    @Deprecated
    void dismiss(String driver);

    /**
     * Runs a task on the calling thread under the lock of this name, if it is free. The lock is renewed until the task
     * ends.
     *
     * <p>The thread is interrupted if this node is closed, or if no renewal was confirmed for nine tenths of
     * {@code atMost}, for example without a quorum. A task that continues then, or whose process was suspended, may run
     * beside the next holder of the lock.
     *
     * @param atMost how long the name stays locked if this node ends, hangs or is disconnected during the task; 1 s to
     *     100 years
     * @return false if the task was not run because the lock was not available; see {@link #tryLock}
     * @throws InterruptedException if the lock was lost during the task, even if the task has returned normally
     * @throws Exception the exception of the task
     */
    default boolean tryRun(String name, Duration atMost, LeaderTask task) throws Exception {
        return attemptRun(name, atMost, task) instanceof LockAttempt.Acquired;
    }

    /**
     * As {@link #tryRun}, with a result that states why the task was not run.
     *
     * @return {@link LockAttempt.Acquired} if the task was run; its lock is already released
     * @throws Exception the exception of the task
     */
    default LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) throws Exception {
        LockAttempt attempt = attemptLock(name, atMost);
        if (attempt instanceof LockAttempt.Acquired acquired) {
            try (ClusterLock held = acquired.lock()) {
                task.run(held.token());
            }
        }
        return attempt;
    }

    /**
     * Acquires a cluster-wide lock if it is free. The lock expires unless it is closed earlier. Restarts of nodes do
     * not postpone that while their clocks agree; otherwise it may expire late.
     *
     * @param atMost when the lock expires; 1 s to 100 years. On this node it counts as held for 10 % less, to allow for
     *     clock drift
     * @return empty if another caller holds the lock, or if the cluster could not decide, for example without a quorum;
     *     a warning in the log then gives the reason. {@link #attemptLock} distinguishes the two
     */
    Optional<ClusterLock> tryLock(String name, Duration atMost);

    /**
     * As {@link #tryLock}, with a result that distinguishes a lock that is held elsewhere from a cluster that could not
     * decide.
     */
    default LockAttempt attemptLock(String name, Duration atMost) {
        return tryLock(name, atMost)
                .<LockAttempt>map(LockAttempt.Acquired::new)
                .orElseGet(LockAttempt.LockedElsewhere::new);
    }

    /**
     * Acquires a cluster-wide lock, and waits while it is held elsewhere or there is no quorum. Waiting callers are
     * served in the order of their arrival; {@link #tryLock} does not join that queue. Locks are not reentrant.
     *
     * @param atMost when the lock expires, counted from its acquisition; see {@link #tryLock}
     * @param timeout how long to wait; the last attempt may take up to 5 s longer
     * @return the result of the last attempt
     * @throws InterruptedException if the thread was interrupted while waiting; it does not hold the lock then
     * @throws IllegalStateException if this node is closed
     */
    default LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException {
        return Polling.until(() -> attemptLock(name, atMost), LockAttempt.Acquired.class::isInstance, timeout);
    }

    /**
     * Waits until this node has joined its cluster for the first time. Call it before {@link #tryLock} for work that
     * runs once at startup: after a crash of all instances, the cluster needs 15 to 30 s to form, which is longer than
     * {@code tryLock} waits.
     *
     * <p>Returns at the latest 45 s after the node started, and immediately after that. It also returns if the cluster
     * refuses the node, if the node is closed, if the application {@linkplain #callerShutsDown shuts down}, or if the
     * thread is interrupted; the interrupt status is kept.
     */
    default void awaitFirstJoin() {}

    /**
     * Returns whether a lock is known to have been held during a recent period. After {@link #awaitFirstJoin}, this
     * tells whether another instance has done the work while the caller was waiting. A node knows the latest 10,000
     * changes of the store, but none that it received in a snapshot.
     *
     * @param period the period, which ends now
     * @param atLeast how long each holder keeps the lock after acquiring it, even if its work finishes earlier
     */
    default boolean wasLockedWithin(String name, Duration period, Duration atLeast) {
        return false;
    }

    /**
     * Returns whether this is a valid name for a leadership, job or driver. Jobs and locks accept these names and more.
     */
    static boolean isName(String name) {
        return FailoverNames.VALID.matcher(name).matches();
    }

    /**
     * Returns how many leaderships, runs and locks of {@link #tryRun} this node has lost since its start, because it
     * could not renew their leases in time. The status names the cause of a recent loss.
     */
    default long lostLeases() {
        return 0;
    }

    /**
     * For frameworks that close the objects of an application before its node: begins no further run of any job on this
     * node, and waits until those in progress have ended or are interrupted. This cannot be undone. A node for tests
     * may do nothing.
     *
     * @param stopTimeout applies to the jobs that have none
     */
    default void finishJobs(Duration stopTimeout) {}

    /**
     * Like {@link #finishJobs(Duration)}, but also waits for the cleanup of runs that were interrupted.
     *
     * @param stopTimeout applies to the jobs that have none
     * @param timeout the time from this call after which it no longer waits for interrupted runs
     */
    default void finishJobs(Duration stopTimeout, Duration timeout) {
        finishJobs(stopTimeout);
    }

    /**
     * For frameworks that close the objects of an application before its node: closes each leadership of this node that
     * has a {@linkplain Leadership#whileLeader task}, and waits until these tasks have ended. The next leader waits for
     * them, too. A node for tests may do nothing.
     *
     * @param stopTimeout how long this method waits for a leadership that has no
     *     {@linkplain Leadership#setStopTimeout stop timeout}; up to one day
     */
    default void finishLeaderTasks(Duration stopTimeout) {}

    /**
     * For frameworks: declares that the calling thread shuts the application down. If the thread is running a job or
     * leader task, it cannot finish before the shutdown, so {@link #finishJobs(Duration)} and
     * {@link #finishLeaderTasks} skip that thread. Calls of {@link #awaitFirstJoin} return, so that they do not delay
     * the shutdown.
     */
    default void callerShutsDown() {}
}
