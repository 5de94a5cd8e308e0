package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.SlowStop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides how long the stop of a healthy package waits for systemd. As long as the lease is renewed, the stop timeout
 * restarts at each evaluation of the rules.
 *
 * <p>For example, assume that the timeout is 100 s, and that the host is partitioned 200 s into the stop. The lease is
 * no longer renewed, so the timeout no longer restarts. The host gives up 100 s later, about 300 s into the stop.
 *
 * @param sinceNanos when the stop began, by the monotonic clock
 * @param since when the stop began, in cluster time
 * @param limit the stop timeout
 */
record PlannedStop(long sinceNanos, Instant since, Duration limit) {
    /**
     * How long a stop runs before it is recorded as slow. Most stops finish sooner and need no record. The delay is
     * short because only the record makes other nodes wait. Until the record is stored, a partition can let another
     * node start the package while the package is still stopping here.
     */
    private static final Duration RECORD_DELAY = Duration.ofSeconds(2);

    static PlannedStop begin(PackageStep step, PackageDefinition definition) {
        return new PlannedStop(step.nanos(), step.view().now().truncatedTo(ChronoUnit.MILLIS), definition.stop());
    }

    /** Returns the slow stop if systemd is still stopping a unit and the stop qualifies for more time. */
    Optional<SlowStop> findSlowStop(PackageStep step, long token) {
        if (!step.hasElapsed(sinceNanos, RECORD_DELAY)
                || step.hasElapsed(sinceNanos, SlowStop.LIMIT.minus(limit))
                || step.local().leaseRemaining(token).isZero()) {
            return Optional.empty();
        }
        return step.local().stoppingUnit().map(unit -> new SlowStop(unit, since));
    }

    /**
     * Returns true if the cluster has committed the slow stop, so that no node will presume that this run has stopped.
     */
    static boolean isRecorded(PackageStep step, long token) {
        return step.view().isCurrent(token)
                && step.view()
                        .stoppingSlowly()
                        .filter(each -> each.node().equals(step.self().id()))
                        .isPresent();
    }
}
