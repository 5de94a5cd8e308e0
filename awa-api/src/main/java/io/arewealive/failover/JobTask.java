package io.arewealive.failover;

/**
 * The code of a scheduled job, called on one node for each scheduled run. Unlike a {@link ScheduledTask}, it receives a
 * {@link JobRun} with the fencing token and the attempt number.
 */
@FunctionalInterface
public interface JobTask {

    /**
     * Runs the job. The thread is interrupted when the run loses its lease; the task should then return within a tenth
     * of {@linkplain JobOptions#withLease the lease}.
     *
     * @throws Exception if the run failed; the message is stored as the outcome of this run
     */
    void run(JobRun run) throws Exception;
}
