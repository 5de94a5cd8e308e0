package io.arewealive.core.consensus.step;

import java.util.OptionalLong;

/**
 * Tracks when this node was last known to be up to date, and when the cluster may have lost its leases. Times are from
 * the loop's monotonic clock. Written by the loop, read by any thread.
 */
public final class Freshness {

    private volatile long currentAtNanos;
    private volatile boolean ever;
    private volatile OptionalLong leasesLostAtNanos = OptionalLong.empty();

    /** Records that the cluster may have forgotten all leases that were granted up to this time. */
    public void leasesLost(long nowNanos) {
        leasesLostAtNanos = OptionalLong.of(nowNanos);
    }

    /** Returns the time of the latest {@link #leasesLost} call, or empty if there was none. */
    public OptionalLong leasesLostAtNanos() {
        return leasesLostAtNanos;
    }

    /** Returns whether the cluster may have forgotten a lease that was requested at this time. */
    public boolean isLeaseLost(long requestedNanos) {
        return leasesLostAtNanos.stream().anyMatch(lost -> lost - requestedNanos >= 0);
    }

    /** Records that this node is up to date at this time. */
    public void current(long nowNanos) {
        currentAtNanos = nowNanos;
        ever = true;
    }

    /** Returns when this node was last known to be up to date, or empty if it has not been up to date since startup. */
    public OptionalLong currentAtNanos() {
        return ever ? OptionalLong.of(currentAtNanos) : OptionalLong.empty();
    }
}
