package io.arewealive.spi;

import io.arewealive.failover.Failover;
import io.arewealive.failover.Leadership;
import java.time.Duration;

/**
 * Lets a framework coordinate locks, jobs and leader tasks with the startup and shutdown of its application. The {@link Failover} object of
 * a node that the builder starts implements this interface. Implementations are thread-safe.
 */
public interface ApplicationLifecycle {

    /**
     * Waits until this node has joined its cluster for the first time. Call this method before {@link Failover#tryLock} for work that runs
     * once at startup. After a crash of all instances, the cluster needs 15 to 30 s to form, which is longer than {@code tryLock} waits.
     *
     * <p>The wait ends at most 45 s after the node's startup. It also ends if the cluster refuses the node, if the node is closed, if the
     * application {@linkplain #callerShutsDown shuts down}, or if the thread is interrupted. The interrupt status is kept.
     */
    void awaitFirstJoin();

    /**
     * Returns whether a lock is known to have been held during a recent period. After {@link #awaitFirstJoin}, the result tells whether
     * another instance has done the work while the caller was waiting. A node knows the latest 10,000 changes of the store, except for
     * changes that it received in a snapshot.
     *
     * @param period the period, which ends now
     * @param atLeast how long each holder keeps the lock after acquiring it, even if its work finishes earlier
     */
    boolean wasLockedWithin(String name, Duration period, Duration atLeast);

    /**
     * Declares that the calling thread shuts the application down. If the thread is running a job or leader task, it cannot finish before
     * the shutdown, so {@link #finishJobs} and {@link #finishLeaderTasks} skip that thread. Calls of {@link #awaitFirstJoin} return, so that
     * they do not delay the shutdown.
     */
    void callerShutsDown();

    /**
     * Stops starting job runs on this node, and waits until the runs in progress have finished or are interrupted. This cannot be undone.
     * Call this method before the application's objects are closed.
     *
     * @param stopTimeout the stop timeout of the jobs that have none
     * @param timeout how long to wait for the cleanup of interrupted runs, counted from this call
     */
    void finishJobs(Duration stopTimeout, Duration timeout);

    /**
     * Closes each leadership of this node that has a {@linkplain Leadership#whileLeader task}, and waits until these tasks have returned.
     * The next leader waits for the tasks, too.
     *
     * @param stopTimeout how long to wait for a leadership that has no {@linkplain Leadership#setStopTimeout stop timeout}; up to one day
     */
    void finishLeaderTasks(Duration stopTimeout);
}
