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
 * The state of one leadership on this node, from waiting for the leadership to releasing it. The
 * {@linkplain Stage stages} follow each other in order, with three exceptions:
 *
 * <ul>
 *   <li>A failed claim returns to {@code WAITING}.
 *   <li>{@code CLAIMING} is skipped if this node finds its own lease in the holder record.
 *   <li>{@code STOPPING} is skipped if the work never started.
 * </ul>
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
        /** This node no longer leads, and its work is being stopped. */
        STOPPING,
        /** The work on this node has stopped, but the lease may still exist. */
        RELEASING
    }

    /** Whether and why the application has asked to give up the leadership. */
    enum Resignation {
        NONE,
        REQUESTED,
        TASK_FAILED
    }

    private static final long STOP_OVERDUE_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long FOREIGN_RENEWAL_NANOS = Duration.ofHours(1).toNanos();

    /** The latest claim, with the candidate options for which its lease was requested. */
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

    /**
     * The time until which this node leads, as last announced to the application; empty before the first announcement.
     */
    private OptionalLong announcedUntilNanos = OptionalLong.empty();

    /**
     * Whether the holder record for the current lease has been seen. From then on, a missing record means that the
     * lease is gone.
     */
    private boolean isObserved;

    private Optional<String> unreportedReason = Optional.empty();
    private OptionalLong vacantSince = OptionalLong.empty();
    private int peakVacancies;
    private OptionalLong pausedUntil = OptionalLong.empty();
    private OptionalLong betterSince = OptionalLong.empty();
    private long stoppingSinceNanos;
    private long keptUntilNanos;

    /** When this node last sent a release, or a renewal on behalf of another node. */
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

    /**
     * Returns the interval between release attempts. The interval is derived from the configured lease even if this
     * node has chosen a {@linkplain LeaseTiming long lease}, because a closing node has little time.
     */
    private long releaseIntervalNanos() {
        return granted.timing().fixed().renewal().toNanos();
    }

    /**
     * Returns the lease timing for this leadership. This is normally the node's timing. If the candidate has a fixed
     * lease, the configured lease applies even if the node has chosen a {@linkplain LeaseTiming long lease}.
     */
    LeaseTiming select(LeaseTiming ofNode) {
        return candidate.hasFixedLease() ? ofNode.fixed() : ofNode;
    }

    private RenewedLease.Margins margins() {
        LeaseTiming timing = granted.timing();
        return new RenewedLease.Margins(
                isFrozen() ? LocalCandidate.UNLIMITED : timing.tenure(), timing.renewal(), timing.renewal());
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

    /**
     * Returns true if the leadership must be handed over because its lease no longer suits the candidate's settings.
     * That is the case if one of these settings has changed since the claim:
     *
     * <ul>
     *   <li>The {@linkplain LeadershipRules#setExternalStop external stop time} has increased.
     *   <li>The {@linkplain LeadershipRules#freeze freeze option} has changed.
     * </ul>
     */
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

    /**
     * Records that the leadership is vacant, and returns when this node first saw the vacancy.
     *
     * @param vacancies the number of leaderships that are vacant now
     */
    long seenVacant(int vacancies, long nowNanos) {
        peakVacancies = vacantSince.isPresent() ? Math.max(vacancies, peakVacancies) : vacancies;
        vacantSince = OptionalLong.of(vacantSince.orElse(nowNanos));
        return vacantSince.getAsLong();
    }

    /** Returns the largest number of leaderships that were vacant at once during the current vacancy. */
    int peakVacancies() {
        return peakVacancies;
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
     * Returns true, and records the attempt, if this node must now renew another node's lease. The nodes that wait for
     * a {@linkplain LeadershipRules#freeze frozen} leadership renew the lease on behalf of the holder. A holder without
     * a quorum cannot renew its own lease, but must not lose a frozen leadership to another node.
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

    /**
     * Handles the outcome of the latest claim. Any outcome other than success returns to {@code WAITING}; if the claim
     * was applied after all, the holder record will show that.
     */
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

    /** Handles the end of a write that contained the claim among others. The holder record will show who has won. */
    void sharedClaimEnded(LeadershipDecision.Claim ended) {
        if (stage == Stage.CLAIMING && claim.number() == ended.number()) {
            stage = Stage.WAITING;
        }
    }

    /**
     * Adopts a lease whose holder record names this node. The age of the lease is unknown, so this node leads only
     * after a new renewal has been confirmed.
     */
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

    /**
     * Returns true if the holder record for this node's lease has been deleted or replaced. Returns false until a call
     * has seen that record at least once.
     */
    boolean observeLoss(Optional<HeldLease> held) {
        isObserved |= isHeldBy(held);
        return isObserved && !isHeldBy(held);
    }

    /**
     * Returns the decision that lets this node lead until a deadline. Empty if this node may not rely on its lease now,
     * or if an earlier call has already returned the same deadline.
     */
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

    /**
     * Tracks how long another node has been a better choice for this leadership. Returns when that period began; empty
     * if no other node is better now.
     */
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
     * Stops leading, and enters the stage {@code STOPPING}. That stage is skipped if the work never started.
     *
     * @param keptNanos how long to keep renewing the lease while the work stops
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

    /**
     * Returns true if the lease is being renewed at the given time, which includes the time allowed for the work to stop.
     */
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

    /** Returns true, and records the attempt, if a release should be sent now. */
    boolean takeRelease(long nowNanos) {
        return takeWrite(releaseIntervalNanos(), nowNanos);
    }

    /**
     * Returns why this node stopped leading, so that the first attempt to release the lease can store the reason. Later
     * calls return empty. This way, if the store refuses a release that includes the reason, the retry is sent without
     * the reason.
     */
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
