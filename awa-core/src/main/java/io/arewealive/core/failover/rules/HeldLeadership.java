package io.arewealive.core.failover.rules;

import io.arewealive.core.failover.rules.ClusterSnapshot.HeldLease;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The state of one leadership on this node, and the time until which the node is certain to hold it. Only a confirmed renewal extends that
 * time, counted from when the renewal was sent.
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

    private static final long NEVER = Long.MAX_VALUE;
    private static final long STOP_OVERDUE_NANOS = Duration.ofMinutes(1).toNanos();
    static final long UNLIMITED_NANOS = Duration.ofDays(365).toNanos();
    private static final long FOREIGN_RENEWAL_NANOS = Duration.ofHours(1).toNanos();

    final String name;
    final GrantedTiming granted;
    int priority;
    boolean preempt;
    boolean isCandidate = true;

    /** The balancing group; empty for none. */
    String group = "";

    /** Whether a task or a driver on this node needs the leadership. */
    boolean hasWork;

    boolean isResigning;
    boolean hasTaskFailed;

    Stage stage = Stage.WAITING;
    long number;
    long claimedNanos;
    long lease;
    Optional<LeaderRecord> holder = Optional.empty();
    long untilNanos;
    long confirmedUntilNanos;
    /** Whether a confirmed write is the basis of {@link #untilNanos}. */
    boolean isConfirmed;

    long lastAttemptNanos;
    boolean leads;
    /** Whether the record has been observed. From then on its absence means that the lease has ended. */
    boolean isObserved;

    String why = "";
    /** Whether a write of the reason to the record has been attempted. */
    boolean isReasonReported;

    Optional<Long> vacantSince = Optional.empty();
    Optional<Long> pausedUntil = Optional.empty();
    Optional<Long> betterSince = Optional.empty();
    boolean isWritingCandidacy;
    /** The digest of the secret that proves that the work here is stopped, if another process stops it. */
    Supplier<String> exitProofDigest = () -> "";

    /** By how much the lease is extended, because another process needs that time to stop the work here. */
    long stopNanos;
    /** The value of {@link #stopNanos} when the leadership was claimed. */
    long grantedStopNanos;
    /** Whether the holder keeps the leadership without a quorum, until it is released or revoked. */
    boolean frozen;
    /** The value of {@link #frozen} when the leadership was claimed. */
    boolean isFrozen;

    /** How long hooks and packages may take to stop. The lease is renewed that long after a resignation. */
    long handoverNanos;
    /** The same for tasks and listeners. */
    long stopTimeoutNanos;

    long stoppingSinceNanos;
    long keptUntilNanos;

    HeldLeadership(String name, int priority, boolean preempt, LeaseTiming timing) {
        this.granted = new GrantedTiming(timing);
        this.name = name;
        this.priority = priority;
        this.preempt = preempt;
    }

    /** Returns for how long a granted or renewed lease is certain, counted from when the request was sent. */
    long tenureNanos() {
        return isFrozen ? UNLIMITED_NANOS : granted.timing().tenure().toNanos();
    }

    long renewalNanos() {
        return granted.timing().renewal().toNanos();
    }

    /** Returns the duration of the lease in the store. */
    Duration lease(LeaseTiming timing) {
        return frozen ? KvWrite.MAX_LEASE : timing.lease().plusNanos(stopNanos);
    }

    /**
     * Returns whether this node, while waiting, must renew the lease of a frozen leadership for its holder. The holder cannot do so without
     * a quorum, and must not lose it to another node because of that.
     */
    boolean isForeignRenewalDue(long nowNanos) {
        return frozen && nowNanos - lastAttemptNanos >= FOREIGN_RENEWAL_NANOS;
    }

    /** Sets the lease and its holder. The leadership is certain for {@code tenureNanos}, counted from when the write was sent. */
    void hold(LeaderRecord now, long newLease, long sentNanos, long tenureNanos) {
        holder = Optional.of(now);
        stage = Stage.HOLDING;
        lease = newLease;
        lastAttemptNanos = sentNanos;
        untilNanos = sentNanos + tenureNanos;
        isConfirmed = true;
        leads = false;
        isObserved = false;
    }

    /** Extends the leadership after a confirmed renewal, counted from when it was sent. */
    void renewed(long sentNanos, long tenureNanos) {
        isConfirmed = true;
        untilNanos = Math.max(untilNanos, sentNanos + tenureNanos);
    }

    /** Returns whether the lease is still renewed while work stops: only after a handover, not after a loss. */
    boolean isKept(long nowNanos) {
        return stage == Stage.STOPPING && nowNanos - keptUntilNanos < 0;
    }

    boolean isStopOverdue(long nowNanos) {
        return nowNanos - stoppingSinceNanos >= STOP_OVERDUE_NANOS + stopNanos;
    }

    /** Returns whether this node has claimed or holds the leadership, and is not giving it up. */
    boolean isTaken() {
        return stage == Stage.CLAIMING || stage == Stage.HOLDING;
    }

    boolean isOver(long nowNanos) {
        return nowNanos - untilNanos >= 0;
    }

    boolean isHeldBy(Optional<HeldLease> held) {
        return held.filter(each -> each.lease() == lease).isPresent();
    }

    void reset() {
        stage = Stage.WAITING;
        lease = 0;
        leads = false;
        isReasonReported = false;
        isResigning = false;
        hasTaskFailed = false;
        vacantSince = Optional.empty();
        betterSince = Optional.empty();
    }

    /** Returns when the next action is due, even if nothing changes. */
    long deadlineNanos(long nowNanos) {
        long renewal = lastAttemptNanos + renewalNanos();
        return switch (stage) {
            case WAITING, CLAIMING -> NEVER;
            case HOLDING -> Math.min(untilNanos, renewal);
            case STOPPING -> isKept(nowNanos) && renewal - keptUntilNanos < 0 ? renewal : NEVER;
            case RELEASING -> renewal;
        };
    }
}
