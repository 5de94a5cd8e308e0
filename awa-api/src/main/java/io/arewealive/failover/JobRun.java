package io.arewealive.failover;

import java.time.Instant;

/** One run of a scheduled job. Thread-safe. */
public interface JobRun {

    /**
     * Returns the time for which this run was scheduled. All attempts of a run have the same time, so it can serve as
     * an idempotency key. For a run that an operator requested, this is the time of the request.
     */
    Instant due();

    /** Returns the fencing token, which is greater than every previous run's token. */
    long token();

    /** Returns the number of this attempt, starting at 1. */
    int attempt();
}
