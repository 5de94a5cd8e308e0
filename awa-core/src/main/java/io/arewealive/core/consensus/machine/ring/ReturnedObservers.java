package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.NodeConditions;
import io.arewealive.core.consensus.step.MonitoringMessage.Observation;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Lets the leader disregard the losses that a node has observed while it was partitioned itself. The node keeps
 * reporting those losses until it has reconnected to its neighbors, and two such reports would mark a running node as
 * offline for the whole cluster. Called from the node's loop only.
 */
final class ReturnedObservers {
    /**
     * How long a node that has returned may need to reconnect. After a partition, many nodes need new connections at
     * once.
     */
    private static final long RECONNECT_NANOS = Duration.ofSeconds(10).toNanos();

    private final MachineContext context;

    /** The last time at which each node was offline according to the log. */
    private final Map<NodeId, Long> offlineNanos = new HashMap<>();

    ReturnedObservers(MachineContext context) {
        this.context = context;
    }

    /** Records which nodes are offline according to the log. Every node does this, because it may become the leader. */
    void update() {
        long now = context.nanos();
        offlineNanos.values().removeIf(last -> now - last > RECONNECT_NANOS);
        for (NodeId node : context.liveness().nodes()) {
            if (context.state()
                    .nodeCondition(node)
                    .filter(each -> each.state() == NodeState.OFFLINE)
                    .isPresent()) {
                offlineNanos.put(node, now);
            }
        }
    }

    /**
     * Returns true if a reported loss may stem from a recent outage of the observer itself. A reported process exit is
     * always trusted.
     */
    boolean mayBeFromOutage(NodeId observer, Observation observation) {
        return offlineNanos.containsKey(observer)
                && NodeConditions.isUnreachable(observation.state(), observation.reason());
    }
}
