package io.arewealive.core.failover.leadership.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * One tenure of a leadership on this node, from the wait for it to its release. It passes the stages in their order, except that a failed claim
 * returns to {@code WAITING}, a lease that is found in the record needs no claim, and work that never began needs no stop.
 */
final class HeldLeadership {
    /** The phase of this node's participation. */
    enum Stage {
        /** Another node holds the leadership, or it is vacant. */
        WAITING,
        /** This node has sent a claim whose outcome is not known yet. */
        CLAIMING,
        /** This node holds the lease. */
        HOLDING,
        /** The leadership has ended, and work on this node is being stopped. */
        STOPPING,
        /** Work on this node is stopped, and the lease may still exist. */
        RELEASING
    }

    /** Whether the application has asked to end the tenure. */
    enum Resignation {
        NONE,
        REQUESTED,
        TASK_FAILED
    }

    static final Duration UNLIMITED = Duration.ofDays(365);
    private static final long STOP_OVERDUE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long FOREIGN_RENEWAL_NANOS = Duration.ofHours(1).toNanos();

    /** The latest claim, and the options of the candidate that its lease was requested for. */
    private record Claim(long number, long sentNanos, long externalStopNanos, boolean freezes) {}

    final String name;
    final LocalCandidate candidate;
    final GrantedTiming granted;

    private Stage stage = Stage.WAITING;
    private Resignation resignation = Resignation.NONE;
    private Claim claim = new Claim(0, 0, 0, false);
    private long token;
    private RenewedLease lease;
    private Optional<LeaderRecord> holder = Optional.empty();

    /** Until when the application has been allowed to lead; empty before the first permission. */
    private OptionalLong announcedUntilNanos = OptionalLong.empty();

    /** Whether the record has been observed. From then on its absence means that the lease has ended. */
    private boolean isObserved;

    private Optional<String> unreportedReason = Optional.empty();
    private OptionalLong vacantSince = OptionalLong.empty();
    private OptionalLong pausedUntil = OptionalLong.empty();
    private OptionalLong betterSince = OptionalLong.empty();
    private long stoppingSinceNanos;
    private long keptUntilNanos;

    /** When a release, or a renewal for another node, was last sent. */
    private long lastWriteNanos;

    HeldLeadership(String name, LeaseTiming timing) {
        this.name = name;
        this.candidate = new LocalCandidate(name);
        this.granted = new GrantedTiming(timing);
        this.lease = new RenewedLease(0, margins());
    }

    Stage stage() {
        return stage;
    }

    long token() {
        return token;
    }

    RenewedLease lease() {
        return lease;
    }

    Resignation resignation() {
        return resignation;
    }

    long renewalNanos() {
        return granted.timing().renewal().toNanos();
    }

    /** A closing node has little time, whichever lease it holds. */
    private long releaseIntervalNanos() {
        return granted.timing().fixed().renewal().toNanos();
    }

    /** Returns the timing for this leadership. */
    LeaseTiming select(LeaseTiming ofNode) {
        return candidate.hasFixedLease() ? ofNode.fixed() : ofNode;
    }

    private RenewedLease.Margins margins() {
        LeaseTiming timing = granted.timing();
        return new RenewedLease.Margins(isFrozen() ? UNLIMITED : timing.tenure(), timing.renewal(), timing.renewal());
    }

    /** Returns the duration of the lease in the store. */
    Duration duration(LeaseTiming timing) {
        return isFrozen() ? KvWrite.MAX_LEASE : timing.lease().plusNanos(claim.externalStopNanos());
    }

    boolean hasLongLease() {
        return !granted.timing().equals(granted.timing().fixed());
    }

    boolean isFrozen() {
        return claim.freezes();
    }

    /** Returns whether the lease was claimed with options that no longer suffice. */
    boolean isOutgrown() {
        return candidate.externalStopNanos() > claim.externalStopNanos() || candidate.freezes() != claim.freezes();
    }

    /** Returns whether this node has claimed or holds the leadership, and is not giving it up. */
    boolean isTaken() {
        return stage == Stage.CLAIMING || stage == Stage.HOLDING;
    }

    boolean isHeldBy(Optional<HeldLease> held) {
        return held.isPresent() && held.get().lease() == token;
    }

    /** Returns since when the leadership has been vacant. */
    long seenVacant(long nowNanos) {
        vacantSince = OptionalLong.of(vacantSince.orElse(nowNanos));
        return vacantSince.getAsLong();
    }

    void seenHeld() {
        vacantSince = OptionalLong.empty();
    }

    boolean awaitsTurn() {
        return stage == Stage.WAITING && vacantSince.isPresent();
    }

    /** Returns the earliest time for the next claim. */
    long claimableNanos(long nowNanos) {
        return pausedUntil.orElse(nowNanos);
    }

    /**
     * Returns whether this node, while waiting, must renew the lease of a frozen leadership for its holder, and records that if so. The holder cannot
     * renew it without a quorum, and must not lose it to another node because of that.
     */
    boolean takeForeignRenewal(long nowNanos) {
        return candidate.freezes() && takeWrite(FOREIGN_RENEWAL_NANOS, nowNanos);
    }

    void claimSent(long number, LeaseTiming timing, long nowNanos) {
        stage = Stage.CLAIMING;
        claim = new Claim(number, nowNanos, candidate.externalStopNanos(), candidate.freezes());
        granted.claimed(timing, nowNanos);
    }

    long claimedNanos() {
        return claim.sentNanos();
    }

    /** If a claim with another outcome was written after all, the record shows it. */
    void claimAnswered(LeadershipDecision.Claim answered, Outcome outcome) {
        if (stage != Stage.CLAIMING || claim.number() != answered.number()) {
            return;
        }
        if (outcome instanceof Outcome.Done done) {
            hold(answered.holder(), done.lease(), RenewedLease.granted(claim.sentNanos(), margins()));
        } else {
            reset();
        }
    }

    /** The record names this node. The age of its lease is unknown, so only a renewal from now on lets it lead. */
    void found(HeldLease held, long nowNanos) {
        granted.found();
        hold(held.holder(), held.lease(), new RenewedLease(nowNanos, margins()));
    }

    private void hold(LeaderRecord record, long number, RenewedLease next) {
        stage = Stage.HOLDING;
        holder = Optional.of(record);
        token = number;
        lease = next;
        announcedUntilNanos = OptionalLong.empty();
        isObserved = false;
    }

    /** Takes the current record, and returns whether that of this tenure has disappeared. */
    boolean observeLoss(Optional<HeldLease> held) {
        isObserved |= isHeldBy(held);
        return isObserved && !isHeldBy(held);
    }

    /** Returns the permission to lead if it is new, or lasts longer than the previous one. */
    Optional<LeadershipDecision.Lead> takePermission(long nowNanos) {
        OptionalLong until = OptionalLong.of(lease.untilNanos());
        if (!lease.isHeld(nowNanos) || until.equals(announcedUntilNanos)) {
            return Optional.empty();
        }
        announcedUntilNanos = until;
        return Optional.of(new LeadershipDecision.Lead(name, token, lease.untilNanos(), holder.orElseThrow()));
    }

    void follow(LeaseTiming wanted) {
        granted.follow(wanted, lease.untilNanos());
        lease.setMargins(margins());
    }

    /** Returns since when another node has had the better right; empty if none has. */
    OptionalLong seenRival(boolean isBetter, long nowNanos) {
        betterSince = isBetter ? OptionalLong.of(betterSince.orElse(nowNanos)) : OptionalLong.empty();
        return betterSince;
    }

    void resign(Resignation how) {
        resignation = resignation == Resignation.TASK_FAILED ? resignation : how;
    }

    void pauseUntil(long nanos) {
        pausedUntil = OptionalLong.of(nanos);
    }

    /**
     * Ends the tenure.
     *
     * @param keptNanos for how long the lease is renewed while the work stops
     */
    void end(String reason, long keptNanos, long nowNanos) {
        stage = Stage.STOPPING;
        unreportedReason = Optional.of(reason);
        stoppingSinceNanos = nowNanos;
        keptUntilNanos = nowNanos + keptNanos;
        if (announcedUntilNanos.isEmpty()) {
            workStopped(nowNanos);
        }
    }

    /** Keeps the lease for at least this time from the beginning of the stop, unless it has been given up already. */
    void extendStop(Duration time, long nowNanos) {
        if (stage == Stage.STOPPING && isKept(nowNanos)) {
            keptUntilNanos = stoppingSinceNanos + Math.max(keptUntilNanos - stoppingSinceNanos, time.toNanos());
        }
    }

    /** Returns whether the lease is renewed at this time. While work stops, that is so only after a handover, not after a loss. */
    boolean isKept(long nanos) {
        return stage == Stage.HOLDING || (stage == Stage.STOPPING && nanos - keptUntilNanos < 0);
    }

    boolean isStopOverdue(long nowNanos) {
        return nowNanos - stoppingSinceNanos >= STOP_OVERDUE_NANOS + candidate.externalStopNanos();
    }

    void workStopped(long nowNanos) {
        stage = Stage.RELEASING;
        lastWriteNanos = nowNanos - releaseIntervalNanos();
    }

    /** Returns whether to send a release now, and records that if so. */
    boolean takeRelease(long nowNanos) {
        return takeWrite(releaseIntervalNanos(), nowNanos);
    }

    /** Returns why the tenure has ended, once. If the write of that is refused, the next attempt releases the lease without a reason. */
    Optional<String> takeReason() {
        Optional<String> reason = unreportedReason;
        unreportedReason = Optional.empty();
        return reason;
    }

    private boolean takeWrite(long intervalNanos, long nowNanos) {
        boolean isDue = nowNanos - lastWriteNanos >= intervalNanos;
        lastWriteNanos = isDue ? nowNanos : lastWriteNanos;
        return isDue;
    }

    void reset() {
        stage = Stage.WAITING;
        resignation = Resignation.NONE;
        vacantSince = OptionalLong.empty();
        betterSince = OptionalLong.empty();
    }

    /** Returns when the next action is due, even if nothing changes. */
    long deadlineNanos(long nowNanos) {
        if (stage == Stage.RELEASING) {
            return lastWriteNanos + releaseIntervalNanos();
        }
        return isKept(nowNanos) ? lease.deadlineNanos(nowNanos) : Long.MAX_VALUE;
    }
}
