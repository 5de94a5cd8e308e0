package io.arewealive.core.node;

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

/** Connects the health checks, the tags and the peer listeners of a node to its loop. */
final class HealthSetup {

    private HealthSetup() {}

    static NodeHealthParts of(NodeEnvironment env, NodeRuntime running) {
        AwaConfig config = env.config();
        Masking masking = config.masking();
        SnapshotHolder snapshots = running.snapshots();
        var description = new OwnDescription(
                env.plan().standalone() || config.identity().witness() ? NodeKind.SERVER : NodeKind.APPLICATION,
                config.setting(Keys.RELEASE.name()).filter(release -> !release.isEmpty()),
                masking,
                next -> env.mailbox().offerMinor(new Input.Described(next)));
        config.tags().forEach(description::setTag);
        var checks = env.closeSequence()
                .add(new HealthChecks(
                        env.threads(),
                        description,
                        masking,
                        env.wallClock(),
                        () -> hasDatabaseProblem(running.status().status())));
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
