package io.arewealive.core.consensus.step;

import java.util.OptionalLong;

/**
 * The time at which this node was last known to be up to date, by the monotonic clock of the loop. Written by the loop, read by any thread.
 */
public final class Freshness {

    private volatile long currentAtNanos;
    private volatile boolean ever;
    private volatile OptionalLong leasesLostAtNanos = OptionalLong.empty();

    /** Records that the cluster may continue without knowledge of the leases that were granted until this time. */
    public void leasesLost(long nowNanos) {
        leasesLostAtNanos = OptionalLong.of(nowNanos);
    }

    /** Returns the latest such time. */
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

    /** Returns the latest recorded time; empty if this node has not been up to date since its start. */
    public OptionalLong currentAtNanos() {
        return ever ? OptionalLong.of(currentAtNanos) : OptionalLong.empty();
    }
}
