package io.arewealive.core.alerts.rules;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.Optional;

/**
 * Selects the node that writes the transitions of alerts: the Raft leader, or the first upgraded node while that runs an earlier version. Each
 * write has a condition, so it does no harm if two nodes disagree about this.
 */
public final class AlertWriter {
    private AlertWriter() {}

    /** Returns whether the viewer of this status writes. */
    public static boolean isViewer(ClusterStatus status) {
        Optional<String> writer = isLeaderEarlier(status)
                ? status.nodes().stream()
                        .filter(node -> node.state() == NodeState.ONLINE && isUpgraded(node, status))
                        .map(NodeStatus::name)
                        .findFirst()
                : status.leader();
        return writer.equals(Optional.of(status.viewer()));
    }

    /** Returns whether the Raft leader is known to run a version that publishes no events of alerts. */
    public static boolean isLeaderEarlier(ClusterStatus status) {
        return status.nodes().stream()
                .filter(node -> status.leader().equals(Optional.of(node.name())))
                .anyMatch(node -> node.protocol().isPresent() && !isUpgraded(node, status));
    }

    private static boolean isUpgraded(NodeStatus node, ClusterStatus status) {
        return node.id().equals(status.viewerId()) || node.protocol().orElse(Protocol.FIRST) >= Protocol.ALERT_EVENTS;
    }
}
