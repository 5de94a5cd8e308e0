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
    private static final Duration MAX_DEFAULT = Duration.ofSeconds(30);
    private static final Duration CONFIRMATION_TIME = Duration.ofSeconds(1);

    /**
     * Returns the timing of the run that is due at the given time.
     *
     * @param node this node's lease timing for leaderships. Its {@linkplain LeaseTiming#configured configured lease}
     *     outlasts a Raft election, and is the minimum for every job lease. If the node has chosen a longer lease, that
     *     lease is the minimum for jobs that do not set their own lease
     */
    static RunTiming of(JobOptions options, DueTimes times, Instant due, LeaseTiming node) {
        Duration interval = longer(Duration.between(due, times.after(due)), MIN_DEFAULT);
        Duration byDefault = longer(interval.compareTo(MAX_DEFAULT) < 0 ? interval : MAX_DEFAULT, node.lease());
        return new RunTiming(longer(options.lease().orElse(byDefault), node.configured()));
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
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
