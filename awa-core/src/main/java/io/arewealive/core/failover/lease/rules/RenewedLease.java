package io.arewealive.core.failover.lease.rules;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The holder's side of a lease: when to renew it, what an answer means, and until when the holder may act. Leaderships, runs, locks and places in a
 * queue differ only in their {@link Margins}.
 *
 * <p>Time counts from the request, because the store may have applied it at once. With a tenure of 9 s, a renewal that is sent at 0 s and confirmed at
 * 5 s lets the holder act until 9 s. One with an unknown outcome adds nothing. Has no clock. Not thread-safe.
 */
public final class RenewedLease {
    /**
     * How a holder uses its lease.
     *
     * @param tenure for how long it relies on a confirmed request. The rest of the lease is for stopping its work and for clock drift
     * @param interval the time between renewals
     * @param retry the time after which a renewal that is not confirmed is repeated
     */
    public record Margins(Duration tenure, Duration interval, Duration retry) {
        private static final Duration MAX_RETRY = Duration.ofMillis(500);

        /** Returns margins with which a renewal is repeated soon. */
        public static Margins of(Duration tenure, Duration interval) {
            return new Margins(tenure, interval, interval.compareTo(MAX_RETRY) < 0 ? interval : MAX_RETRY);
        }

        /** Returns the margins of a lock that the store ends after this time. */
        public static Margins ofLock(Duration atMost) {
            long nanos = atMost.toNanos();
            return of(Duration.ofNanos(nanos / 10 * 9), Duration.ofNanos(nanos / 5));
        }
    }

    /** A grant or renewal that waits for its answer. */
    public record Ticket(long sentNanos) {}

    private enum State {
        UNCONFIRMED,
        CONFIRMED,
        GONE
    }

    private Margins margins;
    private State state = State.UNCONFIRMED;
    private long confirmedNanos;
    private long untilNanos;
    private long sentNanos;
    private long renewalNanos;

    /** Creates a lease on which the holder may rely only when a request from now on is confirmed. That request is due at once. */
    public RenewedLease(long nowNanos, Margins margins) {
        this.margins = margins;
        confirmedNanos = nowNanos;
        untilNanos = nowNanos + margins.tenure().toNanos();
        sentNanos = nowNanos;
        renewalNanos = nowNanos;
    }

    /** Returns a lease that the store has granted for a request of this time. */
    public static RenewedLease granted(long sentNanos, Margins margins) {
        var lease = new RenewedLease(sentNanos, margins);
        lease.confirm(sentNanos);
        return lease;
    }

    /** Applies to answers from now on. The next renewal is not postponed: a longer interval would outlast the current tenure. */
    public void setMargins(Margins next) {
        margins = next;
        renewalNanos = Math.min(renewalNanos, sentNanos + next.interval().toNanos());
    }

    public boolean isRenewalDue(long nanos) {
        return !isGone() && nanos - renewalNanos >= 0;
    }

    /** Records that a grant or renewal is requested now. */
    public Ticket requestSent(long nowNanos) {
        sentNanos = nowNanos;
        renewalNanos = nowNanos + margins.retry().toNanos();
        return new Ticket(nowNanos);
    }

    /** Takes the outcome of a request. Outcomes may arrive in any order. */
    public void answered(Ticket ticket, Outcome outcome) {
        if (outcome.isRefused(Refusal.LEASE_GONE)) {
            state = State.GONE;
        } else if (outcome.isDone() && !isGone()) {
            confirm(ticket.sentNanos());
        }
    }

    private void confirm(long requestNanos) {
        long until = requestNanos + margins.tenure().toNanos();
        untilNanos = isConfirmed() ? Math.max(untilNanos, until) : until;
        confirmedNanos = isConfirmed() ? Math.max(confirmedNanos, requestNanos) : requestNanos;
        renewalNanos = Math.max(renewalNanos, requestNanos + margins.interval().toNanos());
        state = State.CONFIRMED;
    }

    /** Returns whether the holder may act at this time. */
    public boolean isHeld(long nanos) {
        return isConfirmed() && !isOver(nanos);
    }

    /** Returns whether a lease with these margins, if it were requested now, would not be held any longer than this one. */
    public boolean covers(long nowNanos, Margins other) {
        return nowNanos + other.tenure().toNanos() - untilNanos <= 0;
    }

    /** Returns whether the store has confirmed a request, however long ago, and has refused none. */
    public boolean isConfirmed() {
        return state == State.CONFIRMED;
    }

    /** Returns whether the store has reported the end of the lease. */
    public boolean isGone() {
        return state == State.GONE;
    }

    /** Returns whether the lease is gone, or a whole tenure has passed without a confirmation. */
    public boolean isOver(long nanos) {
        return isGone() || nanos - untilNanos >= 0;
    }

    /** Returns when the latest confirmed request was sent. */
    public long confirmedNanos() {
        return confirmedNanos;
    }

    /** Returns {@link #confirmedNanos} if the tenure has run out; empty while it lasts, even if the store has ended the lease. */
    public OptionalLong expiredSince(long nowNanos) {
        return nowNanos - untilNanos >= 0 ? OptionalLong.of(confirmedNanos) : OptionalLong.empty();
    }

    public long untilNanos() {
        return untilNanos;
    }

    /** Returns when the next renewal is due, or the tenure ends before that. */
    public long deadlineNanos(long nowNanos) {
        if (isGone()) {
            return Long.MAX_VALUE;
        }
        return isOver(nowNanos) ? renewalNanos : Math.min(renewalNanos, untilNanos);
    }
}
