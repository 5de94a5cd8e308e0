package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when the systemd units of a stopping package are killed: a second before another node may assume that the package is stopped. Each
 * lease renewal postpones that, and a recorded slow or failed stop cancels it. So a node that keeps its lease never kills a unit. Not thread-safe.
 */
final class KillDeadline {

    private long deadlineNanos;

    /** Notes how long the lease still lasts; zero if it has expired. */
    void renew(PackageStep step, Duration leaseRemaining, PackageDefinition definition) {
        if (!leaseRemaining.isZero()) {
            deadlineNanos = step.nanos()
                    + leaseRemaining
                            .plus(definition.stop())
                            .plus(step.stopDelay())
                            .toNanos();
        }
    }

    /** Publishes the deadline of a run that is stopping. */
    void decide(PackageStep step, Presence.Run run, PackageDefinition definition) {
        if (run.reliesOnTimeout()) {
            renew(step, step.local().leaseRemaining(run.token()), definition);
            step.decide(new PackageDecision.KillUnitsAt(
                    isTakeoverBlocked(step, run) ? OptionalLong.empty() : OptionalLong.of(deadlineNanos)));
        }
    }

    /** The record of a kept run does not count, because the write of its adoption may have replaced it unnoticed. */
    private static boolean isTakeoverBlocked(PackageStep step, Presence.Run run) {
        Presence own = step.view().own().orElse(null);
        return own != null
                && own.run().token() == run.token()
                && own.state() != Presence.State.KEPT
                && own.outlastsNode();
    }
}
