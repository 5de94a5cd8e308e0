package io.arewealive.failover;

import java.time.Instant;

/** One run of a scheduled job. Thread-safe. */
public interface JobRun {

    /** Returns when this run was due, which is the same for all its attempts; for a run that an operator requested, the time of the request. */
    Instant due();

    /** Returns the fencing token: greater than that of every previous run. */
    long token();

    /** Returns the number of this attempt, from 1. */
    default int attempt() {
        return 1;
    }
}
