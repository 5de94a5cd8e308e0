package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.failover.JobOptions;
import io.arewealive.internal.DueTimes;
import java.time.Duration;
import java.time.Instant;

/**
 * The durations that are derived from a job lease.
 *
 * @param lease the longest pause that a run is certain to survive
 */
record RunTiming(Duration lease) {

    private static final Duration MIN_DEFAULT = Duration.ofSeconds(3);
    private static final Duration MAX_SHORT_DEFAULT = Duration.ofSeconds(30);
    private static final Duration MAX_DEFAULT = Duration.ofMinutes(5);
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(1);

    /**
     * Returns the timing of the run that is due at the given time.
     *
     * @param node this node's lease timing for leaderships. Its {@linkplain LeaseTiming#configured configured lease}
     *     outlasts a Raft election, and is the minimum for every job lease. If the node has chosen a longer lease, that
     *     lease is the minimum for jobs that do not set their own lease
     */
    static RunTiming of(JobOptions options, DueTimes times, Instant due, LeaseTiming node) {
        Duration byDefault = longer(defaultLease(options, times, due), node.lease());
        return new RunTiming(longer(options.lease().orElse(byDefault), node.configured()));
    }

    /**
     * Returns the default job lease. A run that is never repeated gets a long lease, so that it survives an outage such
     * as a database failover. A run that is repeated gets a short lease, because the rerun must wait for that lease.
     */
    private static Duration defaultLease(JobOptions options, DueTimes times, Instant due) {
        Duration untilNext = Duration.between(due, times.after(due));
        Duration shortLease = longer(shorter(untilNext, MAX_SHORT_DEFAULT), MIN_DEFAULT);
        return options.isRerunIfLost()
                ? shortLease
                : longer(shortLease, shorter(interval(times, due).dividedBy(2), MAX_DEFAULT));
    }

    /**
     * Returns the job's interval. A manual run can be due just before a scheduled run, so the interval that follows the
     * scheduled run also counts for a manual run.
     */
    private static Duration interval(DueTimes times, Instant due) {
        Instant next = times.after(due);
        Duration untilNext = Duration.between(due, next);
        boolean isScheduled = times.after(due.minusMillis(1)).equals(due);
        return isScheduled ? untilNext : longer(untilNext, Duration.between(next, times.after(next)));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }

    private static Duration shorter(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }

    /** Returns the interval between renewals. */
    Duration renewal() {
        return lease.dividedBy(6);
    }

    /**
     * Returns how long a run may continue after a confirmed lease renewal, counted from when the renewal was sent.
     *
     * <p>The run must survive a process pause that lasts a whole job lease. In the worst case, the pause begins just
     * before the next renewal is due, and that renewal is sent and confirmed only after the pause. The result is
     * therefore the sum of the renewal interval, the job lease, and the time to confirm a renewal.
     */
    Duration tenure() {
        return renewal().plus(lease).plus(CONFIRMATION_TIME);
    }

    /**
     * Returns the duration of the lease in the store. It is longer than {@link #tenure}, to allow for stopping the run
     * and for clock drift.
     */
    Duration timeToLive() {
        return tenure().plus(lease.dividedBy(10));
    }
}
