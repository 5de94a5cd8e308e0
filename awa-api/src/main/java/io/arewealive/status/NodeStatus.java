package io.arewealive.status;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.ColumnValues;
import io.arewealive.internal.show.Columns;
import io.arewealive.internal.show.Kind;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.part.Internal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The status of a node as observed by the reporting node. Unknown values are empty, never zero.
 *
 * @param id the id of the node
 * @param name the name of the node
 * @param host the host at which other nodes reach it
 * @param port the port at which other nodes reach it
 * @param state whether the node is alive
 * @param role its role in the replicated log
 * @param lifetime how long it stays in the node table
 * @param version the version of its copy of the node table, from its last heartbeat
 * @param lag the number of changes by which it is behind the highest version that the reporting node knows; 0 or more
 * @param latencyMillis the round-trip time to the node, in milliseconds
 * @param clockOffsetMillis the node's clock minus the reporting node's clock, in milliseconds, estimated from half the
 *     round-trip time
 * @param lastSeen when the reporting node last heard from it
 * @param since when it entered this state. Once the cluster has agreed on a time, that time is by the leader's clock
 *     and is the same on all nodes. Until then, the time observed by the reporting node is used. For an online node,
 *     the time is never earlier than the last period in which no leader monitored the nodes
 * @param uptimeSeconds how long its process has been running
 * @param software its version of AWA
 * @param protocol the version of its wire protocol
 * @param maintenance its maintenance window, which suppresses alerts
 * @param reason why it is in this state: {@code process ended}, {@code unreachable}, {@code paused 7.2 s},
 *     {@code flapping}, …; empty for an online node without anything to report
 * @param java the version of Java that it runs on
 * @param reportedBy the node that supplied the state to the reporting node: the leader or, without a quorum, the node
 *     that observed the state. Empty if the reporting node monitors the node directly, as in every cluster of up to six
 *     nodes
 * @param reportedAt when the state was last confirmed by the node in {@code reportedBy}
 * @param info its health, release and tags
 */
public record NodeStatus(
        NodeId id,
        String name,
        String host,
        int port,
        NodeState state,
        Role role,
        Lifetime lifetime,
        OptionalLong version,
        OptionalLong lag,
        OptionalDouble latencyMillis,
        OptionalDouble clockOffsetMillis,
        Optional<Instant> lastSeen,
        Instant since,
        OptionalLong uptimeSeconds,
        Optional<String> software,
        OptionalLong protocol,
        Optional<MaintenanceWindow> maintenance,
        String reason,
        Optional<String> java,
        Optional<String> reportedBy,
        Optional<Instant> reportedAt,
        NodeInfo info) {

    /**
     * The columns of this record, used by MBeans, AWA-MIB, JSON, tables and messages between nodes.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<NodeStatus> COLUMNS = new Columns<>(
            "NodeStatus",
            "The status of a node as observed by the reporting node.",
            withInfoColumns(List.of(
                    Column.text(
                            "id",
                            "Permanent id of the node, a UUID; name and address may change.",
                            node -> node.id().toString()),
                    Column.text("name", "Name of the node, unique in the cluster.", NodeStatus::name),
                    Column.text("host", "Host name or address at which other nodes reach the node.", NodeStatus::host),
                    Column.integer(
                            "port", "TCP port", "TCP port at which other nodes reach the node.", NodeStatus::port),
                    Column.word(
                            "status",
                            "State of the node: online, suspect (silent, failure not confirmed),"
                                    + " offline, left (gracefully) or unknown (the reporting node has never heard"
                                    + " from it).",
                            NodeStatus::state),
                    Column.word(
                            "role",
                            "Role of the node in the replicated log: leader, voter, observer, witness or none.",
                            NodeStatus::role),
                    Column.word(
                            "lifetime",
                            "How long the node stays in the node table: permanent (until deleted) or ephemeral"
                                    + " (removed after it leaves or is lost).",
                            NodeStatus::lifetime),
                    Column.maybeNumber(
                            "version",
                            "changes",
                            "Version of the node's own copy of the node table, from its last heartbeat.",
                            NodeStatus::version),
                    Column.maybeNumber(
                            "lag",
                            "changes",
                            "Number of changes by which the node is behind the newest known version.",
                            NodeStatus::lag),
                    Column.maybeReal(
                            "latencyMillis", "milliseconds", "Round-trip time to the node.", NodeStatus::latencyMillis),
                    Column.maybeReal(
                            "clockOffsetMillis",
                            "milliseconds",
                            "Clock offset: the node's clock minus the reporting node's clock, estimated"
                                    + " using half the round-trip time.",
                            NodeStatus::clockOffsetMillis),
                    Column.maybeTime(
                            "lastSeen", "When the reporting node last heard from the node.", NodeStatus::lastSeen),
                    Column.time(
                            "since",
                            "When the node entered this state, as agreed by the cluster. Until the"
                                    + " cluster has agreed, the time observed by the reporting node.",
                            NodeStatus::since),
                    Column.maybeNumber(
                            "uptimeSeconds",
                            "seconds",
                            "How long the node's process has been running.",
                            NodeStatus::uptimeSeconds),
                    Column.maybeText("software", "Version of AWA that the node runs.", NodeStatus::software),
                    Column.maybeNumber(
                            "protocol",
                            "version",
                            "Version of the wire protocol that the node speaks.",
                            NodeStatus::protocol),
                    new Column<>(
                            "maintenance.wholeCluster",
                            Kind.FLAG,
                            "",
                            "Whether the node is in maintenance because the whole cluster is.",
                            true,
                            node -> node.maintenance().map(MaintenanceWindow::wholeCluster)),
                    Column.maybeTime(
                            "maintenance.since",
                            "When the node's maintenance started.",
                            node -> node.maintenance().map(MaintenanceWindow::since)),
                    Column.maybeTime(
                            "maintenance.until",
                            "When the node's maintenance expires.",
                            node -> node.maintenance().map(MaintenanceWindow::until)),
                    Column.maybeText(
                            "maintenance.author",
                            "Who started the node's maintenance.",
                            node -> node.maintenance().map(MaintenanceWindow::author)),
                    Column.maybeText(
                            "maintenance.reason",
                            "Why the node is in maintenance, if a reason was given.",
                            node -> node.maintenance().map(MaintenanceWindow::reason)),
                    Column.text(
                            "reason",
                            "Why the node is in this state, for example process ended or unreachable; empty if there"
                                    + " is nothing to report.",
                            NodeStatus::reason),
                    Column.maybeText("java", "Version of Java that the node runs on.", NodeStatus::java),
                    Column.maybeText(
                            "reportedBy",
                            "Node that reported this state, if the reporting node does not monitor the"
                                    + " node directly.",
                            NodeStatus::reportedBy),
                    Column.maybeTime(
                            "reportedAt",
                            "When the state was last confirmed by the node that reported it.",
                            NodeStatus::reportedAt))),
            NodeStatus::read);

    private static List<Column<NodeStatus>> withInfoColumns(List<Column<NodeStatus>> own) {
        List<Column<NodeStatus>> all = new ArrayList<>(own);
        NodeInfo.COLUMNS.forEach(column -> all.add(column.within(NodeStatus::info)));
        return all;
    }

    private static NodeStatus read(ColumnValues row) {
        return new NodeStatus(
                NodeId.parse(row.text("id")),
                row.text("name"),
                row.text("host"),
                row.integer("port"),
                row.word("status", NodeState.class),
                row.word("role", Role.class),
                row.word("lifetime", Lifetime.class),
                row.maybeNumber("version"),
                row.maybeNumber("lag"),
                row.maybeReal("latencyMillis"),
                row.maybeReal("clockOffsetMillis"),
                row.maybeTime("lastSeen"),
                row.time("since"),
                row.maybeNumber("uptimeSeconds"),
                row.maybeText("software"),
                row.maybeNumber("protocol"),
                row.maybeTime("maintenance.until")
                        .map(until -> new MaintenanceWindow(
                                row.flag("maintenance.wholeCluster"),
                                row.time("maintenance.since"),
                                until,
                                row.maybeText("maintenance.author").orElse(""),
                                row.maybeText("maintenance.reason").orElse(""))),
                row.text("reason"),
                row.maybeText("java"),
                row.maybeText("reportedBy"),
                row.maybeTime("reportedAt"),
                NodeInfo.read(row));
    }

    /**
     * Creates the status of a node that is known only from its entry in the node table.
     *
     * @param since when this status was determined
     * @param reason why nothing else is known
     */
    public static NodeStatus unknown(
            NodeId id, String name, String host, int port, Lifetime lifetime, Instant since, String reason) {
        return new NodeStatus(
                id,
                name,
                host,
                port,
                NodeState.UNKNOWN,
                Role.NONE,
                lifetime,
                OptionalLong.empty(),
                OptionalLong.empty(),
                OptionalDouble.empty(),
                OptionalDouble.empty(),
                Optional.empty(),
                since,
                OptionalLong.empty(),
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                reason,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }

    /** Returns a copy with other health, release and tags. */
    public NodeStatus with(NodeInfo newInfo) {
        return new NodeStatus(
                id,
                name,
                host,
                port,
                state,
                role,
                lifetime,
                version,
                lag,
                latencyMillis,
                clockOffsetMillis,
                lastSeen,
                since,
                uptimeSeconds,
                software,
                protocol,
                maintenance,
                reason,
                java,
                reportedBy,
                reportedAt,
                newInfo);
    }

    /** Returns whether the node is drained: it has a maintenance window of its own, not just the cluster's window. */
    public boolean isDrained() {
        return maintenance.filter(window -> !window.wholeCluster()).isPresent();
    }

    /** Returns the address in the form {@code host:port}; an IPv6 address is enclosed in brackets. */
    public String address() {
        return Node.address(host, port);
    }
}
