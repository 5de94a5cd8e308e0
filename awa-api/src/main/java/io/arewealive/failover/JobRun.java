package io.arewealive.failover;

import java.time.Instant;

/** One run of a scheduled job. Thread-safe. */
public interface JobRun {

    /** Returns when this run was due. */
    Instant due();

    /** Returns the fencing token: greater than that of every previous run. */
    long token();
}
