package io.arewealive.core.consensus.machine.formation;

import io.arewealive.core.consensus.discovery.DiscoveryView;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects that another node may be about to continue without this node, in a cluster that recovers automatically. This
 * node must then fence itself, which means that it stops its work.
 *
 * <p>The other node continues only after it has had no sign of this node for the whole discovery timeout, neither in
 * the database nor on the network. This node fences itself after half of that timeout, which leaves the other half for
 * this node's leases to expire. Called from the node's loop only.
 */
final class SelfFencing {
    private final MachineContext context;
    private final Map<NodeId, Long> knownSinceNanos = new HashMap<>();
    private long renewedNanos;
    private boolean hasUnmonitoredNode;

    SelfFencing(MachineContext context) {
        this.context = context;
        this.renewedNanos = context.nanos();
    }

    /** Records that the database has confirmed a renewal that was sent at this time. */
    void renewed(long sentNanos, DiscoveryView view) {
        renewedNanos = sentNanos;
        hasUnmonitoredNode = view.instances()
                .anyMatch(entry -> !entry.quorum()
                        && entry.hasData()
                        && !entry.node().equals(context.self())
                        && context.state().table().find(entry.node()).isEmpty());
        knownSinceNanos.clear();
        context.liveness().peers().forEach(peer -> knownSinceNanos.put(peer.id(), sentNanos));
    }

    boolean isRequired(Duration timeout) {
        long oldest = context.nanos() - timeout.toNanos() / 2;
        return renewedNanos - oldest < 0
                && (hasUnmonitoredNode
                        || context.liveness().peers().stream()
                                .anyMatch(peer ->
                                        peer.state() != NodeState.LEFT && lastContactNanos(peer.id()) - oldest < 0));
    }

    /**
     * Returns when this node sent the last ping that the given node has answered. Only a reply proves that the node has
     * heard from this node.
     */
    private long lastContactNanos(NodeId node) {
        return context.peers()
                .roundTripTo(node)
                .map(RoundTrip::sentNanos)
                .orElseGet(() -> knownSinceNanos.computeIfAbsent(node, joined -> context.nanos()));
    }
}
