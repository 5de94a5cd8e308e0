package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.bootstrap.BootstrapConsensus;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.remedy.StartRemedies;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * Bootstraps the cluster on the node that is configured as the first node. Before that, it waits for contact from nodes
 * that know its address, because a node that has lost its data would otherwise create a second cluster next to the
 * existing one. Called from the node's loop only.
 */
final class FirstNode {

    private final MachineContext context;
    private final RandomGenerator random;
    private final NodeSetup.FirstWait wait;
    private Optional<Long> listensSinceNanos = Optional.empty();
    private boolean hasConnection;
    private boolean decided;

    FirstNode(MachineContext context, NodeSetup.FirstWait wait, RandomGenerator random) {
        this.context = context;
        this.random = random;
        this.wait = wait;
    }

    /** Starts the waiting period: once this node has a network view, others can contact it. */
    void viewChanged() {
        if (listensSinceNanos.isEmpty()) {
            listensSinceNanos = Optional.of(context.clock().activeNanos());
        }
    }

    /**
     * Extends the waiting period, because the peer may be a node of an existing cluster whose handshake is still in
     * progress.
     */
    void connectionAccepted() {
        hasConnection = true;
    }

    /**
     * Cancels the bootstrap and excludes this node, because a node at the given address already belongs to a cluster of
     * the same name.
     */
    void clusterAt(String place) {
        if (!decided) {
            decided = true;
            context.expelled("a cluster named " + context.setup().cluster() + " already exists at " + place
                    + ", so this node does not bootstrap a second one; if this node has lost its data, "
                    + context.name(StartRemedies.replaceAt(place))
                    + ", or choose another name for a new cluster (awa.cluster)");
        }
    }

    void tick() {
        if (!decided && listensSinceNanos.isPresent() && deadlineNanos() - context.nanos() <= 0) {
            decided = true;
            context.emit(new Effect.Bootstrap(BootstrapConsensus.newClusterId(random)));
        }
    }

    /**
     * Returns when the waiting period is over. Pauses of this process extend the period, because it accepts no
     * connections during them.
     */
    long deadlineNanos() {
        if (decided || listensSinceNanos.isEmpty()) {
            return Long.MAX_VALUE;
        }
        Duration period = hasConnection ? wait.connected() : wait.silent();
        return listensSinceNanos.get() + period.toNanos() + context.clock().totalDelayNanos();
    }
}
