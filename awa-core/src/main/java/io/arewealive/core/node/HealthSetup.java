package io.arewealive.core.node;

import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.health.HealthChecks;
import io.arewealive.core.health.NodeHealthParts;
import io.arewealive.core.health.OwnDescription;
import io.arewealive.core.health.PeerListeners;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.core.settings.AwaConfig;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.internal.show.Masking;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.LocalState;
import io.arewealive.status.NodeKind;
import io.arewealive.status.ProblemCode;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Creates the health checks and the tags of a node, and later connects them and the peer listeners to its loop. A
 * deferred node accepts checks and tags before it has a loop.
 */
final class HealthSetup {

    private final OwnDescription description;
    private final HealthChecks checks;
    private volatile Predicate<NodeDescription> loop = next -> false;
    private volatile BooleanSupplier hasDatabaseProblem = () -> false;

    HealthSetup(NodeBasics basics) {
        AwaConfig config = basics.config();
        Masking masking = config.masking();
        this.description = new OwnDescription(
                basics.plan().standalone() || config.identity().witness() ? NodeKind.SERVER : NodeKind.APPLICATION,
                config.setting(Keys.RELEASE.name()).filter(release -> !release.isEmpty()),
                masking,
                next -> loop.test(next));
        config.tags().forEach(description::setTag);
        this.checks = basics.closeSequence()
                .add(new HealthChecks(
                        basics.threads(),
                        description,
                        masking,
                        basics.wallClock(),
                        () -> hasDatabaseProblem.getAsBoolean()));
    }

    OwnDescription description() {
        return description;
    }

    HealthChecks checks() {
        return checks;
    }

    NodeHealthParts connect(NodeEnvironment env, NodeRuntime running) {
        SnapshotHolder snapshots = running.snapshots();
        loop = next -> env.mailbox().offerMinor(new Input.Described(next));
        hasDatabaseProblem = () -> hasDatabaseProblem(running.status().status());
        env.closeSequence().add(checks); // again, so that the checks end before the loop
        var listeners = env.closeSequence()
                .add(new PeerListeners(
                        env.threads(), () -> snapshots.latest().status().nodes()));
        Runnable update = () -> {
            description.setServing(env.lifecycle().phase(snapshots.latest()) == LocalState.Phase.RUNNING);
            listeners.snapshotChanged();
        };
        running.onSnapshot(update);
        update.run();
        return new NodeHealthParts(description, checks, listeners);
    }

    /** Tells the other nodes that this node is no longer ready. Called at the beginning of the shutdown. */
    static void withdraw(NodeHealthParts health) {
        health.description().setServing(false);
        health.checks().removeAll();
    }

    private static boolean hasDatabaseProblem(ClusterStatus status) {
        return status.problems().stream()
                .anyMatch(each ->
                        each.code() == ProblemCode.DATABASE_UNAVAILABLE || each.code() == ProblemCode.POOL_EXHAUSTED);
    }
}
