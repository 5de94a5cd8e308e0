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
 * Lets the leader disregard the losses that a node has observed while it was cut off itself. It reports them until it has connected to its neighbours
 * again, and two such reports would make a running node offline for all. Called from the node's loop only.
 */
final class ReturnedObservers {
    /** How long a node that has returned may need for its connections. After a partition, many nodes need new ones at once. */
    private static final long RECONNECT_NANOS = Duration.ofSeconds(10).toNanos();

    private final MachineContext context;

    /** When the log last had each node offline. */
    private final Map<NodeId, Long> offlineNanos = new HashMap<>();

    ReturnedObservers(MachineContext context) {
        this.context = context;
    }

    /** Records which nodes the log has offline. Every node does this, because it may become the leader. */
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

    /** Returns whether a loss may date from an outage of its observer. The end of a process is certain. */
    boolean mayBeFromOutage(NodeId observer, Observation observation) {
        return offlineNanos.containsKey(observer)
                && NodeConditions.isUnreachable(observation.state(), observation.reason());
    }
}
