package io.arewealive.core.consensus.machine.status;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.PeerFacts;
import io.arewealive.core.consensus.machine.context.Quorum;
import io.arewealive.core.consensus.machine.context.Roles;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.core.consensus.machine.presence.DescriptionExchange;
import io.arewealive.core.consensus.machine.presence.NodePresence;
import io.arewealive.core.consensus.machine.ring.LargeClusterMonitoring;
import io.arewealive.core.consensus.machine.ring.ObservationRelay;
import io.arewealive.core.consensus.state.LossTimes;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Platform;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Section;
import io.arewealive.status.Sections;
import io.arewealive.status.ZoneStatus;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;

/** Builds the cluster status as observed by this node. Called from the node's loop only. */
public final class StatusBuilder {

    private final MachineContext context;
    private final Quorum quorum;
    private final StatusProblems problems;
    private final NodePresence presence;
    private final LargeClusterMonitoring largeCluster;
    private final HealthStatus health;
    private final long startedMillis;
    private long highestReportedVersion;

    public StatusBuilder(
            MachineContext context,
            Quorum quorum,
            StatusProblems problems,
            NodePresence presence,
            LargeClusterMonitoring largeCluster,
            DescriptionExchange descriptions) {
        this.context = context;
        this.quorum = quorum;
        this.problems = problems;
        this.presence = presence;
        this.largeCluster = largeCluster;
        this.health = new HealthStatus(context, descriptions);
        this.startedMillis = context.wallMillis();
    }

    public ClusterStatus build() {
        findHighestVersion();
        List<NodeStatus> nodes =
                context.state().table().view().nodes().stream().map(this::row).toList();
        return status(nodes, nodes);
    }

    /** Determines the highest node table version that any node reports. */
    void findHighestVersion() {
        highestReportedVersion = context.peers().reports().stream()
                .mapToLong(report -> report.facts().version())
                .max()
                .orElse(0);
    }

    /** Raises the highest reported node table version after the facts of the given nodes may have changed. */
    void raiseHighestVersion(Set<NodeId> nodes) {
        for (NodeId node : nodes) {
            long version = context.peers().factsOf(node).map(NodeFacts::version).orElse(0L);
            highestReportedVersion = Math.max(highestReportedVersion, version);
        }
    }

    NodeStatus row(Node node) {
        long highest = Math.max(highestReportedVersion, context.state().table().version());
        return node.id().equals(context.self()) ? ownStatus(node, highest) : statusOf(node, highest);
    }

    /**
     * Builds the status with these rows.
     *
     * @param examined the rows that may have problems
     */
    ClusterStatus status(List<NodeStatus> rows, List<NodeStatus> examined) {
        List<NodeStatus> nodes = health.update(rows);
        var table = context.state().table().view();
        List<ZoneStatus> zones = new ZoneReport(context).zones();
        return new ClusterStatus(
                context.setup().cluster(),
                Instant.ofEpochMilli(context.wallMillis()),
                context.state()
                        .table()
                        .find(context.self())
                        .map(Node::name)
                        .orElse(context.setup().self().name()),
                context.self(),
                table.version(),
                table.hash(),
                context.isSynced(),
                quorum.isPresent(),
                Roles.leader(context).map(context::nameOf),
                context.raft().term(),
                context.epoch().number(),
                context.raft().membership().voters().stream()
                        .map(context::nameOf)
                        .sorted()
                        .toList(),
                context.setup().security(),
                nodes,
                problems.find(nodes, examined, zones, health.latest().problems()),
                Sections.EMPTY
                        .with(Section.ZONES, zones)
                        .with(Section.HEALTH_CHECKS, health.latest().rows()));
    }

    /** Returns the rows of the instances that the latest status reports as lost. */
    List<NodeStatus> lostRows() {
        return problems.lostRows();
    }

    private NodeStatus ownStatus(Node node, long highest) {
        long version = context.state().table().version();
        boolean paused = context.clock().recentPauseNanos()
                > context.tuning().liveness().suspect().toNanos();
        return new NodeStatus(
                node.id(),
                node.name(),
                node.host(),
                node.port(),
                NodeState.ONLINE,
                Roles.of(context, node.id()),
                node.lifetime(),
                OptionalLong.of(version),
                OptionalLong.of(highest - version),
                OptionalDouble.of(0),
                OptionalDouble.of(0),
                Optional.of(Instant.ofEpochMilli(context.wallMillis())),
                since(node.id(), NodeState.ONLINE, startedMillis),
                OptionalLong.of(context.clock().uptimeNanos() / 1_000_000_000),
                Optional.of(context.setup().software()),
                OptionalLong.of(Protocol.VERSION),
                context.maintenance(node.id()),
                paused ? pausedFor(context.clock().recentPauseNanos() / 1_000_000) : "",
                Platform.CURRENT.java(),
                Optional.empty(),
                Optional.empty(),
                NodeInfo.UNKNOWN);
    }

    private NodeStatus statusOf(Node node, long highest) {
        NodeId id = node.id();
        Optional<Peer> peer = context.liveness().peer(id);
        Optional<NodeCondition> adopted = context.recordedAbsence(id);
        NodeState state = adopted.map(NodeCondition::state)
                .or(() -> peer.map(Peer::state))
                .orElse(NodeState.UNKNOWN);
        Optional<NodeFacts> facts = context.peers().factsOf(id);
        boolean isDistant = !context.liveness().isMonitored(id);
        Optional<RoundTrip> reach = peer.filter(Peer::isExpected)
                .flatMap(expected -> context.peers().roundTripTo(id));
        OptionalLong version = optional(facts.map(NodeFacts::version));
        Optional<PeerFacts.Report> receipt = context.peers().reportOf(id);
        long factsAgeMillis = receipt.map(each -> (context.nanos() - each.atNanos()) / 1_000_000)
                .orElse(0L);
        Optional<Source> source = isDistant && state != NodeState.UNKNOWN ? sourceOf(id) : Optional.empty();
        return new NodeStatus(
                id,
                node.name(),
                node.host(),
                node.port(),
                state,
                Roles.of(context, id),
                node.lifetime(),
                version,
                optional(
                        isDistant
                                ? receipt.map(PeerFacts.Report::lag)
                                : facts.map(f -> Math.max(0, highest - f.version()))),
                reach.map(r -> OptionalDouble.of(r.latencyMillis())).orElseGet(OptionalDouble::empty),
                reach.map(r -> OptionalDouble.of(
                                isDistant
                                        ? r.clockOffsetMillis()
                                        : r.clockOffsetAt(context.clock().now())))
                        .orElseGet(OptionalDouble::empty),
                peer.filter(p -> p.lastHeartbeatMillis() > 0).map(p -> Instant.ofEpochMilli(p.lastHeartbeatMillis())),
                sinceOfPeer(id, state, peer),
                state == NodeState.ONLINE
                        ? optional(facts.map(f -> (f.uptimeMillis() + factsAgeMillis) / 1000))
                        : OptionalLong.empty(),
                facts.map(NodeFacts::software),
                optional(facts.map(NodeFacts::protocol)
                        .or(() -> recordedProtocol(id, state))
                        .map(Integer::longValue)),
                context.maintenance(id),
                withFlapping(id, adopted.map(NodeCondition::reason).orElseGet(() -> reason(node, state, peer, facts))),
                facts.flatMap(each -> each.platform().java()),
                source.map(each -> context.nameOf(each.node())),
                source.flatMap(Source::time),
                NodeInfo.UNKNOWN);
    }

    /**
     * Returns the protocol version recorded in the log for a node that is not online. The status shows this version
     * because an absent node with an old version prevents the use of new formats, even if this node has never heard
     * from it. Returns empty for an online node, which is about to report its version itself.
     */
    private Optional<Integer> recordedProtocol(NodeId id, NodeState state) {
        return state != NodeState.ONLINE && context.state().hasRecordedProtocol(id)
                ? Optional.of(context.state().protocol(id))
                : Optional.empty();
    }

    /** The node that supplied the state of a distant node, and the time at which it last confirmed that state. */
    private record Source(NodeId node, Optional<Instant> time) {}

    private Optional<Source> sourceOf(NodeId id) {
        return largeCluster
                .relayedObservation(id)
                .map(relayed -> new Source(
                        relayed.observer(),
                        Optional.of(relayed.stamp())
                                .filter(stamp -> stamp != ObservationRelay.FORMER)
                                .map(Instant::ofEpochMilli)))
                .or(() -> context.member()
                        .leaderContact()
                        .map(contact ->
                                new Source(contact.leader(), Optional.of(Instant.ofEpochMilli(contact.wallMillis())))));
    }

    /**
     * Returns when a node entered its state. This is the time that the cluster has recorded, which is the same on all
     * nodes, or else the time at which this node observed the change.
     */
    private Instant since(NodeId id, NodeState state, long sawMillis) {
        boolean mayDiffer = !context.member().isCaughtUp() || presence.hasChangedWithoutQuorum(id);
        return Instant.ofEpochMilli(context.state()
                .nodeCondition(id)
                .filter(standing -> standing.state() == state && !mayDiffer)
                .map(NodeCondition::sinceMillis)
                .orElse(sawMillis));
    }

    /**
     * Like {@link #since}, except for a loss that occurred while the cluster had no quorum. The cluster could record
     * such a loss only after it regained its quorum, so this method returns the time that a survivor has reported.
     */
    private Instant sinceOfPeer(NodeId id, NodeState state, Optional<Peer> peer) {
        long sawMillis = peer.map(Peer::sinceMillis).orElse(startedMillis);
        Instant agreed = since(id, state, sawMillis);
        return state == NodeState.OFFLINE
                ? LossTimes.of(context.state())
                        .observed(id, agreed.toEpochMilli())
                        .orElse(agreed)
                : agreed;
    }

    private String withFlapping(NodeId id, String reason) {
        if (!context.state().failureDecisions().alarms().isFlapping(id)) {
            return reason;
        }
        return reason.isEmpty() ? "flapping" : reason + ", flapping";
    }

    private String reason(Node node, NodeState state, Optional<Peer> peer, Optional<NodeFacts> facts) {
        if (state == NodeState.UNKNOWN) {
            return node.claimed() ? failureDecision(node.id()) : "added or restored, never seen";
        }
        if (state == NodeState.ONLINE) {
            return facts.filter(f -> f.pausedMillis()
                            > context.tuning().liveness().suspect().toMillis())
                    .map(f -> pausedFor(f.pausedMillis()))
                    .orElse("");
        }
        return peer.map(Peer::reason).orElse("");
    }

    private String failureDecision(NodeId id) {
        return context.state()
                .nodeCondition(id)
                .filter(standing -> standing.state() != NodeState.ONLINE && !context.isLeader())
                .map(standing ->
                        "not heard yet; the leader reports " + standing.state().word() + " (" + standing.reason() + ")")
                .orElse("not heard yet");
    }

    private static String pausedFor(long millis) {
        return "paused " + millis / 1000 + "." + millis % 1000 / 100 + " s";
    }

    private static OptionalLong optional(Optional<Long> value) {
        return value.map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }
}
