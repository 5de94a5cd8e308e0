package io.arewealive.core.failover.rules;

import java.time.Duration;

/** When the holder of a lease renews it, and until when it relies on it. Both count from when a confirmed request was sent. Not thread-safe. */
public final class RenewedLease {

    private static final long RETRY_NANOS = Duration.ofMillis(500).toNanos();

    private final long tenureNanos;
    private final long intervalNanos;
    private long confirmedNanos;
    private long renewalNanos;

    /**
     * Creates the state of a granted lease.
     *
     * @param sentNanos when it was requested
     * @param tenure for how long the holder relies on a grant or renewal
     * @param interval the time between renewals
     */
    public RenewedLease(long sentNanos, Duration tenure, Duration interval) {
        this.tenureNanos = tenure.toNanos();
        this.intervalNanos = interval.toNanos();
        this.confirmedNanos = sentNanos;
        this.renewalNanos = sentNanos + intervalNanos;
    }

    /** Returns whether to send a renewal now, and records that if so. One that is not confirmed is repeated soon. */
    public boolean takeRenewal(long nowNanos) {
        if (nowNanos - renewalNanos < 0) {
            return false;
        }
        renewalNanos = nowNanos + Math.min(intervalNanos, RETRY_NANOS);
        return true;
    }

    /** Records the confirmation of a renewal that was sent at this time. */
    public void renewed(long sentNanos) {
        confirmedNanos = Math.max(confirmedNanos, sentNanos);
        renewalNanos = Math.max(renewalNanos, sentNanos + intervalNanos);
    }

    /** Returns when the latest confirmed request was sent. */
    public long confirmedNanos() {
        return confirmedNanos;
    }

    /** Returns whether the lease is certain to exist at this time. */
    public boolean isCertainAt(long nanos) {
        return nanos - confirmedNanos < tenureNanos;
    }

    /** Returns when the next renewal is due, or the certainty ends before that. */
    public long deadlineNanos(long nowNanos) {
        return isCertainAt(nowNanos) ? Math.min(renewalNanos, confirmedNanos + tenureNanos) : renewalNanos;
    }
}
