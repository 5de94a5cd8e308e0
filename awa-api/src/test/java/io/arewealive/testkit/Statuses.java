package io.arewealive.testkit;

import io.arewealive.failover.LeadershipStatus;
import io.arewealive.health.HealthState;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.Sections;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** Creates cluster statuses for tests. */
public final class Statuses {

    public static final Instant NOON = Instant.parse("2026-11-20T12:00:00Z");

    private Statuses() {}

    /** A node with plausible values in all columns. */
    public static NodeStatus node(String name, NodeState state, String reason) {
        return node(name, state, reason, Lifetime.PERMANENT, 0, 0.25);
    }

    public static NodeStatus node(
            String name, NodeState state, String reason, Lifetime lifetime, long lag, double clockOffsetMillis) {
        return NodeStatus.COLUMNS.with(
                NodeStatus.unknown(
                        new NodeId(UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8))),
                        name,
                        name + ".example.com",
                        7800,
                        lifetime,
                        NOON.minusSeconds(90),
                        reason),
                Map.of(
                        "status",
                        state.word(),
                        "role",
                        name.endsWith("1") ? "leader" : "voter",
                        "version",
                        17 - lag,
                        "lag",
                        lag,
                        "latencyMillis",
                        0.4,
                        "clockOffsetMillis",
                        clockOffsetMillis,
                        "lastSeen",
                        NOON,
                        "uptimeSeconds",
                        5_025L,
                        "software",
                        "0.1.0"));
    }

    /** A node of which no heartbeat ever arrived. */
    public static NodeStatus unknownNode(String name) {
        return NodeStatus.unknown(new NodeId(new UUID(1, 2)), name, "10.0.0.9", 7809, Lifetime.PERMANENT, NOON, "");
    }

    /** The same node as an application instance with this health and release, and the tag {@code http}. */
    public static NodeStatus withHealth(NodeStatus node, HealthState health, String release, String... failingChecks) {
        return node.with(new NodeInfo(
                NodeKind.APPLICATION,
                health,
                List.of(failingChecks),
                Optional.of(release),
                Map.of("http", "https://shop.test:8443"),
                health == HealthState.DOWN ? Fitness.AVOIDED : Fitness.FIT,
                health != HealthState.DOWN));
    }

    /** The same node in maintenance. */
    public static NodeStatus inMaintenance(NodeStatus node, boolean wholeCluster) {
        return NodeStatus.COLUMNS.with(
                node,
                Map.of(
                        "maintenance.wholeCluster",
                        wholeCluster,
                        "maintenance.since",
                        NOON,
                        "maintenance.until",
                        NOON.plusSeconds(60),
                        "maintenance.author",
                        "operator"));
    }

    /** A leadership that db-1 holds, with db-2 as another candidate. */
    public static LeadershipStatus leadership(String name) {
        return new LeadershipStatus(
                name,
                Optional.of("db-1"),
                OptionalLong.of(17),
                Optional.of(NOON),
                List.of("db-1", "db-2"),
                List.of("db-2 held it: its process ended", "priority 0, 1 candidate is online"),
                Optional.empty(),
                Optional.empty());
    }

    /** A leadership without a known leader, and the reason. */
    public static LeadershipStatus vacantLeadership(String name, String problem) {
        return new LeadershipStatus(
                name,
                Optional.empty(),
                OptionalLong.empty(),
                Optional.empty(),
                List.of("db-1", "db-2"),
                List.of(),
                Optional.of(problem),
                Optional.empty());
    }

    /** A cluster with a leader and a quorum. */
    public static ClusterStatus cluster(List<NodeStatus> nodes, Problem... problems) {
        return cluster(nodes, true, true, problems);
    }

    public static ClusterStatus cluster(List<NodeStatus> nodes, boolean synced, boolean quorum, Problem... problems) {
        return seenBy(new NodeId(new UUID(1, 1)), nodes, synced, quorum, problems);
    }

    /** A cluster whose status was read on the node with this id. */
    public static ClusterStatus seenBy(
            NodeId viewer, List<NodeStatus> nodes, boolean synced, boolean quorum, Problem... problems) {
        return new ClusterStatus(
                "orders",
                NOON,
                "db-1",
                viewer,
                17,
                ChangeHash.EMPTY,
                synced,
                quorum,
                quorum ? Optional.of("db-1") : Optional.empty(),
                3,
                1,
                List.of("db-1", "db-2"),
                "loopback",
                nodes,
                List.of(problems),
                Sections.EMPTY);
    }
}
