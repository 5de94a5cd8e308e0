package io.arewealive.core.alerts.rules;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.Optional;

/**
 * Selects the node that writes raised and cleared alerts to the store. The writer is the Raft leader or, while the
 * leader runs an earlier version, the first upgraded node. Every write is conditional, so it does no harm if two nodes
 * both consider themselves the writer.
 */
public final class AlertWriter {
    private AlertWriter() {}

    /** Returns true if the node that reported this status is the alert writer. */
    public static boolean isViewer(ClusterStatus status) {
        Optional<String> writer = isLeaderEarlier(status)
                ? status.nodes().stream()
                        .filter(node -> node.state() == NodeState.ONLINE && isUpgraded(node, status))
                        .map(NodeStatus::name)
                        .findFirst()
                : status.leader();
        return writer.equals(Optional.of(status.viewer()));
    }

    /** Returns true if the Raft leader is known to run an earlier version that does not publish alert events. */
    public static boolean isLeaderEarlier(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> status.leader().equals(Optional.of(node.name())))
                .anyMatch(node -> node.protocol().isPresent() && !isUpgraded(node, status));
    }

    private static boolean isUpgraded(NodeStatus node, ClusterStatus status) {
        return node.id().equals(status.viewerId()) || node.protocol().orElse(Protocol.FIRST) >= Protocol.ALERT_EVENTS;
    }
}
