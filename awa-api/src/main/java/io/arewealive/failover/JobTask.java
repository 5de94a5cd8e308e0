package io.arewealive.failover;

/** A job that runs once in the cluster for each due time. Unlike a {@link ScheduledTask}, it can read the fencing token of its run. */
@FunctionalInterface
public interface JobTask {

    /**
     * Runs the job. The thread is interrupted when the run loses its lease; the task should then return within a tenth of
     * {@linkplain JobOptions#withLease the lease}.
     *
     * @throws Exception if the run failed; the message is stored as the outcome of this run
     */
    void run(JobRun run) throws Exception;
}
