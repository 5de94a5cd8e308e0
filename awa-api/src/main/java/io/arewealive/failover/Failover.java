package io.arewealive.failover;

import io.arewealive.part.Registration;
import java.time.Duration;
import java.util.Objects;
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
    Optional<String> leaderOf(String name);

    /**
     * Returns whether this node is the leader now, with the guarantee of {@link Leadership#isLeader}: it is never true
     * on two nodes at the same time. Comparing {@link #leaderOf} with this node's name does not give that guarantee.
     * Does not make this node a candidate.
     */
    boolean isLeader(String name);

    /**
     * Schedules a job. Each scheduled run executes on one of the nodes that registered the job.
     *
     * <p>A scheduled run does not start twice, unless {@link JobOptions} ask for that or the cluster loses its data. If
     * the node ends during a run, the outcome of that run remains unknown. A run holds a
     * {@linkplain JobOptions#withLease lease}, which its node renews, and the next run waits until it has ended or its
     * lease has expired. A run that loses its lease is interrupted and counts as failed. It overlaps with the next one
     * if it does not end in time, or if its process was suspended meanwhile; only
     * {@linkplain JobRun#token its fencing token} tells them apart then.
     *
     * @param name identifies the job in the cluster; registering the name again on this node replaces the previous
     *     registration
     * @return unregisters the job on this node when closed, and interrupts a run in progress, after
     *     {@link JobOptions#withStopTimeout} if that is set. The interrupted run is recorded as failed, but raises an alert
     *     only if it has exceeded a stop timeout
     * @throws IllegalArgumentException if the name or the cron expression is invalid
     */
    default Registration schedule(String name, Schedule schedule, ScheduledTask task) {
        Objects.requireNonNull(task, "task");
        return schedule(name, schedule, JobOptions.DEFAULT, run -> task.run(run.due()));
    }

    /**
     * As {@link #schedule(String, Schedule, ScheduledTask)}, with options, and with a task that can read the fencing
     * token of its run.
     */
    Registration schedule(String name, Schedule schedule, JobOptions options, JobTask task);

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
    Registration addHook(String name, String leadership, Driver driver);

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
    LockAttempt attemptRun(String name, Duration atMost, LeaderTask task) throws Exception;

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
    LockAttempt attemptLock(String name, Duration atMost);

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
    LockAttempt awaitLock(String name, Duration atMost, Duration timeout) throws InterruptedException;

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
    long lostLeases();
}
