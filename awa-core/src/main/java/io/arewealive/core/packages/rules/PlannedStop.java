package io.arewealive.core.packages.rules;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.SlowStop;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Decides for how long one stop of a healthy package waits for systemd. Each step extends its time limit, as long as the lease is renewed. So a
 * host that is cut off at 200 s gives up at about 300 s with a limit of 100 s, just as if its stop had begun with the cut.
 *
 * @param sinceNanos when the stop began
 * @param since the same in the time of the cluster
 * @param limit the time limit of a stop
 */
record PlannedStop(long sinceNanos, Instant since, Duration limit) {
    /** Most stops are over by then, and need no record. A later record would leave a longer time in which a cut can cause a second run. */
    private static final Duration RECORD_DELAY = Duration.ofSeconds(2);

    static PlannedStop begin(PackageStep step, PackageDefinition definition) {
        return new PlannedStop(step.nanos(), step.view().now().truncatedTo(ChronoUnit.MILLIS), definition.stop());
    }

    /** Returns what the stop waits for, if it deserves more time now. */
    Optional<SlowStop> findSlowStop(PackageStep step, long token) {
        if (!step.hasElapsed(sinceNanos, RECORD_DELAY)
                || step.hasElapsed(sinceNanos, SlowStop.LIMIT.minus(limit))
                || step.local().leaseRemaining(token).isZero()
                || !step.view().allNodesSupport(Protocol.PLANNED_OPERATIONS)) {
            return Optional.empty();
        }
        return step.local().stoppingUnit().map(unit -> new SlowStop(unit, since));
    }

    /** Returns whether the cluster has committed that no node may presume the stop of this run. */
    static boolean isRecorded(PackageStep step, long token) {
        return step.view().isCurrent(token)
                && step.view()
                        .stoppingSlowly()
                        .filter(each -> each.node().equals(step.self().id()))
                        .isPresent();
    }
}
