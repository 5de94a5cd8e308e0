package io.arewealive.core.failover.lease.rules;

import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * The holder's side of a lease: when to renew it, what an answer means, and until when the holder may act. Leaderships,
 * job runs, locks and places in a lock queue differ only in their {@link Margins}.
 *
 * <p>Each confirmed request lets the holder act for a limited time, called the <i>tenure</i>. The tenure counts from
 * when the request was sent, because the store may have applied the request immediately. With a tenure of 9 s, a
 * renewal that is sent at 0 s and confirmed at 5 s lets the holder act until 9 s. A renewal with an unknown outcome
 * does not extend the tenure.
 *
 * <p>Reads no clock. Not thread-safe.
 */
public final class RenewedLease {
    /**
     * The timing with which a holder uses its lease.
     *
     * @param tenure how long the holder relies on a confirmed request. The rest of the lease is a margin for stopping
     *     the work and for clock drift
     * @param interval the time between renewals
     * @param retry the time after which an unconfirmed renewal is retried
     */
    public record Margins(Duration tenure, Duration interval, Duration retry) {
        private static final Duration MAX_RETRY = Duration.ofMillis(500);

        /** Returns margins with which an unconfirmed renewal is retried within 500 ms. */
        public static Margins of(Duration tenure, Duration interval) {
            return new Margins(tenure, interval, interval.compareTo(MAX_RETRY) < 0 ? interval : MAX_RETRY);
        }

        /** Returns the margins for a lock that the store expires after the given time. */
        public static Margins ofLock(Duration atMost) {
            long nanos = atMost.toNanos();
            return of(Duration.ofNanos(nanos / 10 * 9), Duration.ofNanos(nanos / 5));
        }
    }

    /** Identifies a pending grant or renewal by the time at which it was sent. */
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

    /**
     * Creates an unconfirmed lease. The holder may rely on it only after a new request has been confirmed, and that
     * request is due immediately.
     */
    public RenewedLease(long nowNanos, Margins margins) {
        this.margins = margins;
        confirmedNanos = nowNanos;
        untilNanos = nowNanos + margins.tenure().toNanos();
        sentNanos = nowNanos;
        renewalNanos = nowNanos;
    }

    /** Returns a confirmed lease whose grant was requested at the given time. */
    public static RenewedLease granted(long sentNanos, Margins margins) {
        var lease = new RenewedLease(sentNanos, margins);
        lease.confirm(sentNanos);
        return lease;
    }

    /**
     * Changes the margins for all future answers. A shorter renewal interval may bring the next renewal forward, but a
     * longer interval never postpones it. A postponed renewal could be sent after the holder's time to act has run out.
     */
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

    /** Records the outcome of a request. Outcomes may arrive in any order. */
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

    /**
     * Returns true if this lease already lets the holder act for at least as long as a new lease would, if the new
     * lease were requested now with the given margins.
     */
    public boolean covers(long nowNanos, Margins other) {
        return nowNanos + other.tenure().toNanos() - untilNanos <= 0;
    }

    /** Returns true if the store has confirmed a request, however long ago, and has not reported the lease as gone. */
    public boolean isConfirmed() {
        return state == State.CONFIRMED;
    }

    /** Returns true if the store has reported that the lease is gone. */
    public boolean isGone() {
        return state == State.GONE;
    }

    /**
     * Returns true if the store has reported the lease as gone, or if no confirmation has arrived within
     * {@link Margins#tenure}.
     */
    public boolean isOver(long nanos) {
        return isGone() || nanos - untilNanos >= 0;
    }

    /** Returns when the latest confirmed request was sent. */
    public long confirmedNanos() {
        return confirmedNanos;
    }

    /**
     * Returns {@link #confirmedNanos} if the holder's time to act has run out. Empty until then, even if the store has
     * reported the lease as gone.
     */
    public OptionalLong expiredSince(long nowNanos) {
        return nowNanos - untilNanos >= 0 ? OptionalLong.of(confirmedNanos) : OptionalLong.empty();
    }

    public long untilNanos() {
        return untilNanos;
    }

    /** Returns when the next renewal is due, or when the holder's time to act runs out if that is earlier. */
    public long deadlineNanos(long nowNanos) {
        if (isGone()) {
            return Long.MAX_VALUE;
        }
        return isOver(nowNanos) ? renewalNanos : Math.min(renewalNanos, untilNanos);
    }
}
