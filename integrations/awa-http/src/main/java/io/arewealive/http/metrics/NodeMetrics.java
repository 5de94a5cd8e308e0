package io.arewealive.http.metrics;

import io.arewealive.internal.show.Words;
import io.arewealive.log.LogStatus;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.List;

/** The metrics of each node in the node table. */
final class NodeMetrics {

    private static final String NODE = "node";

    private NodeMetrics() {}

    static void add(Exposition out, ClusterStatus status, LogStatus log) {
        List<NodeStatus> nodes = status.nodes();
        out.gauge("awa_nodes", "Number of nodes in this state.");
        for (NodeState state : NodeState.values()) {
            out.sample(nodes.stream().filter(node -> node.state() == state).count(), "state", state.word());
        }
        out.gauge("awa_node_info", "State, role, lifetime and AWA version of a node, as labels.");
        nodes.forEach(node -> out.sample(
                1,
                NODE,
                node.name(),
                "state",
                node.state().word(),
                "role",
                node.role().word(),
                "lifetime",
                Words.of(node.lifetime()),
                "version",
                node.software().orElse("")));
        out.gauge("awa_node_online", "1 if a node is online; missing while its state is unknown.");
        nodes.stream()
                .filter(node -> node.state() != NodeState.UNKNOWN)
                .forEach(node -> out.sample(node.state() == NodeState.ONLINE, NODE, node.name()));
        out.gauge("awa_node_maintenance", "1 if a node is in maintenance.");
        nodes.forEach(node -> out.sample(node.maintenance().isPresent(), NODE, node.name()));
        out.gauge("awa_node_lag_entries", "Number of Raft log entries by which a node is behind.");
        log.members().forEach(member -> out.sample(member.lag(), NODE, member.name()));

        List<NodeStatus> online =
                nodes.stream().filter(node -> node.state() == NodeState.ONLINE).toList();
        out.gauge("awa_node_latency_seconds", "Round-trip time to an online node.");
        online.forEach(node -> out.seconds(node.latencyMillis(), NODE, node.name()));
        out.gauge("awa_node_clock_offset_seconds", "How far an online node's clock is ahead of this node's clock.");
        online.forEach(node -> out.seconds(node.clockOffsetMillis(), NODE, node.name()));
        out.gauge("awa_node_uptime_seconds", "Uptime of an online node's process.");
        online.forEach(node -> out.sample(node.uptimeSeconds(), NODE, node.name()));
    }
}
