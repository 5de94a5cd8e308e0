package io.arewealive.failover;

import java.time.Instant;

/** A job that runs once in the cluster for each due time. */
@FunctionalInterface
public interface ScheduledTask {

    /**
     * Runs the job. The thread is interrupted when the run loses its {@linkplain JobOptions#withLease lease}.
     *
     * @param due when this run was due
     * @throws Exception if the run failed; the message is stored as the outcome of this run
     */
    void run(Instant due) throws Exception;
}
