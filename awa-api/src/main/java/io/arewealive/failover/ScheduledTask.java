package io.arewealive.failover;

import java.time.Instant;

/**
 * The code of a scheduled job, called on one node for each scheduled run. Use a {@link JobTask} if you need the fencing
 * token.
 */
@FunctionalInterface
public interface ScheduledTask {

    /**
     * Runs the job. The thread is interrupted when the run loses its {@linkplain JobOptions#withLease lease}.
     *
     * @param due the time for which this run was scheduled
     * @throws Exception if the run failed; the message is stored as the outcome of this run
     */
    void run(Instant due) throws Exception;
}
