package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.Presence;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Decides when the systemd units of a stopping package are killed, which is one second before another node may assume
 * that the package is stopped. Each lease renewal postpones the deadline, and a recorded slow or failed stop cancels
 * it. A node that keeps its lease therefore never kills a unit. Not thread-safe.
 */
final class KillDeadline {

    private long deadlineNanos;

    /**
     * Recomputes the deadline from the remaining lease time. Zero means that the lease has expired, and leaves the
     * deadline unchanged.
     */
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

    /**
     * Returns true if this node's stored presence prevents other nodes from taking over after a timeout.
     *
     * <p>The state {@code KEPT} does not count, because this node's copy of the record may be outdated. When this node
     * adopts the running package, it overwrites {@code KEPT}. The cluster may have applied that write without this node
     * knowing.
     */
    private static boolean isTakeoverBlocked(PackageStep step, Presence.Run run) {
        Presence own = step.view().own().orElse(null);
        return own != null
                && own.run().token() == run.token()
                && own.state() != Presence.State.KEPT
                && own.outlastsNode();
    }
}
