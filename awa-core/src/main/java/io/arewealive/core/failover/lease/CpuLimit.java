package io.arewealive.core.failover.lease;

import java.time.Duration;
import java.util.OptionalDouble;

/**
 * The CPU quota of this process, which changes when its container is resized. One thread refreshes it, and any thread
 * may read it.
 */
public final class CpuLimit {
    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    private final CpuGroup group;
    private volatile OptionalDouble cores;
    private long readNanos;

    public CpuLimit(CpuGroup group, long nowNanos) {
        this.group = group;
        this.cores = group.limit();
        this.readNanos = nowNanos;
    }

    /** Returns the quota that was last read; empty if there is none. Does not block. */
    public OptionalDouble cores() {
        return cores;
    }

    /** Reads the quota again if that is due. This accesses files, so the node's loop must not call it. */
    public void refreshIfDue(long nowNanos) {
        if (nowNanos - readNanos >= INTERVAL_NANOS) {
            readNanos = nowNanos;
            cores = group.limit();
        }
    }
}
