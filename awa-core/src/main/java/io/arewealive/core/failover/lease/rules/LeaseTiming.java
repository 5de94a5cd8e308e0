package io.arewealive.core.failover.lease.rules;

import java.time.Duration;

/**
 * The durations that are derived from a node's lease. A node may choose a <i>long lease</i> instead of the configured
 * lease, for example after repeated CPU starvation.
 *
 * @param lease how long the store waits for a renewal before other nodes may take over
 * @param configured the lease from the settings, which is the same on all nodes. It is shorter than {@code lease} if
 *     this node has chosen a long lease
 */
public record LeaseTiming(Duration lease, Duration configured) {

    private static final int MARGIN_FRACTION = 10;
    private static final int CANDIDATE_DELAY_FRACTION = 10;
    private static final int RENEWALS_PER_TENURE = 4;
    private static final int PROMPT_CANDIDATES = 5;
    private static final int LATE_TURNS = 5;
    private static final int MIN_HEAD_START_TURNS = 4;
    private static final int MAX_HEAD_START_TURNS = 25;
    private static final int CLAIMS_PER_TURN = 50;

    public LeaseTiming(Duration configured) {
        this(configured, configured);
    }

    /** Returns the timing of a node that has chosen a long lease. */
    public LeaseTiming lengthenedTo(Duration longLease) {
        return longLease.compareTo(configured) > 0 ? new LeaseTiming(longLease, configured) : fixed();
    }

    /** Returns the timing without a long lease. */
    public LeaseTiming fixed() {
        return new LeaseTiming(configured);
    }

    /**
     * Returns how long the holder relies on a lease, counted from when it sent the request. The rest of the lease is a
     * margin for stopping the work and for clock drift.
     */
    public Duration tenure() {
        return lease.minusNanos(lease.toNanos() / MARGIN_FRACTION); // dividedBy would use a BigDecimal
    }

    /** Returns the interval between renewals. */
    public Duration renewal() {
        return Duration.ofNanos(tenure().toNanos() / RENEWALS_PER_TENURE);
    }

    /**
     * Returns how long a candidate waits before it claims a vacant leadership. The first few candidates follow each
     * other quickly, and later candidates are spaced further apart. If none of the first candidates has succeeded, the
     * log is probably slow, and claims from a hundred nodes would slow it further.
     *
     * @param position the number of candidates ahead of this candidate
     */
    public Duration claimDelay(int position) {
        long late = Math.max(0, position - PROMPT_CANDIDATES);
        return Duration.ofNanos(turn().toNanos() * (position + late * (LATE_TURNS - 1)));
    }

    /**
     * Returns the extra delay before other candidates claim a leadership that {@code GroupPlan} has assigned to one
     * node, or that is vacant together with many others. The delay gives the first candidate a head start, because that
     * node has usually just started and has many leaderships to claim. If another node claimed one of them first, the
     * leadership would have to be moved again.
     */
    public Duration headStart(int groupSize) {
        return Duration.ofNanos(
                turn().toNanos() * Math.min(MAX_HEAD_START_TURNS, MIN_HEAD_START_TURNS + groupSize / CLAIMS_PER_TURN));
    }

    /** Returns the delay between consecutive candidates at the front of the claim order. */
    Duration turn() {
        return Duration.ofNanos(configured.toNanos() / CANDIDATE_DELAY_FRACTION);
    }
}
