package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Column;
import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.Optional;

/** Defines {@code awaNodeTable}. */
final class NodeColumns {

    private static final double MICROS_PER_MILLI = 1000;

    private NodeColumns() {}

    static Table<NodeStatus> table() {
        return new Table<>(
                2,
                "awaNode",
                NodeStatus.COLUMNS.description(),
                "The nodes of the table, as observed by the reporting node. Unknown values have no instance.",
                "Number of the node: 31 bits of the CRC-32 of its name, identical on all agents and stable for that"
                        + " name.",
                List.of(
                        Leaf.of(2, "awaNodeName", column("name")),
                        Leaf.of(3, "awaNodeHost", column("host")),
                        Leaf.of(4, "awaNodePort", Syntax.PORT, column("port")),
                        Leaf.of(5, "awaNodeStatus", Description.NODE_STATE.words(), column("status")),
                        Leaf.of(6, "awaNodeRole", Description.ROLE.words(), column("role")),
                        Leaf.of(7, "awaNodeTableVersion", Syntax.COUNTER, column("version")),
                        Leaf.of(8, "awaNodeLag", column("lag")),
                        latency(9, "awaNodeLatency", column("latencyMillis")),
                        Leaf.of(10, "awaNodeLastSeen", column("lastSeen")),
                        Leaf.of(11, "awaNodeSince", column("since")),
                        Leaf.of(12, "awaNodeUptime", column("uptimeSeconds")),
                        Leaf.of(13, "awaNodeReason", column("reason")),
                        Leaf.of(14, "awaNodeMaintenanceUntil", column("maintenance.until")),
                        Leaf.of(15, "awaNodeJava", column("java")),
                        Leaf.of(16, "awaNodeReportedBy", column("reportedBy")),
                        Leaf.of(17, "awaNodeReportedAt", column("reportedAt")),
                        Leaf.of(18, "awaNodeHealth", Description.HEALTH.words(), column("health")),
                        Leaf.of(19, "awaNodeFailingChecks", column("failingChecks")),
                        Leaf.of(20, "awaNodeRelease", column("release")),
                        Leaf.of(21, "awaNodeReady", column("ready"))),
                View::nodes);
    }

    private static Column<NodeStatus> column(String name) {
        return NodeStatus.COLUMNS.column(name);
    }

    /**
     * Creates the latency column. Its unit is microseconds instead of fractional milliseconds, because SMIv2 has only
     * integers.
     */
    private static Leaf<NodeStatus> latency(int number, String name, Column<NodeStatus> column) {
        return new Leaf<>(
                number,
                name,
                Syntax.GAUGE,
                "microseconds",
                column.description(),
                node -> Optional.of(node.latencyMillis())
                        .filter(java.util.OptionalDouble::isPresent)
                        .map(millis -> Syntax.GAUGE.wire().apply(Math.round(millis.getAsDouble() * MICROS_PER_MILLI))));
    }
}
