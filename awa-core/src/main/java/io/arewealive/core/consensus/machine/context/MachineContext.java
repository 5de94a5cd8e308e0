package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.base.values.Invariants;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.core.remedy.Remedy;
import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.core.remedy.Wording;
import io.arewealive.event.EventType;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** The state that the parts of a node's machine share, and the queries that combine it. Makes no decisions. */
public final class MachineContext {
    private final StepClock clock;
    private final Outbox outbox;
    private final FailureDetector liveness;
    private final LocalEvents localEvents;
    private final LocalMember member = new LocalMember();
    private final PeerFacts peers = new PeerFacts();
    private final DescriptionDirectory descriptions = new DescriptionDirectory();
    private final ProtocolVersions versions = new ProtocolVersions(this);
    private final Topology topology = new Topology();
    private final DiscoveryState discovery = new DiscoveryState();
    private final Freshness freshness = new Freshness();
    private final StatusChanges changes = new StatusChanges();
    private NodeSetup setup;
    private Tuning tuning;
    private Epoch epoch = Epoch.FIRST;
    private ClusterState state;
    private RaftView raft;
    private List<String> previousAddresses = List.of();

    public MachineContext(NodeSetup setup, ClusterState state, RaftView raft, FailureDetector liveness, Now now) {
        this.setup = setup;
        this.state = state;
        this.raft = raft;
        this.liveness = liveness;
        this.tuning = setup.tuning();
        this.clock = new StepClock(now);
        this.outbox = new Outbox(clock);
        this.localEvents = new LocalEvents(this, setup.incarnation());
    }

    public StepClock clock() {
        return clock;
    }

    public Outbox outbox() {
        return outbox;
    }

    public FailureDetector liveness() {
        return liveness;
    }

    public LocalEvents localEvents() {
        return localEvents;
    }

    public LocalMember member() {
        return member;
    }

    public PeerFacts peers() {
        return peers;
    }

    public DescriptionDirectory descriptions() {
        return descriptions;
    }

    public ProtocolVersions versions() {
        return versions;
    }

    public Topology topology() {
        return topology;
    }

    public DiscoveryState discovery() {
        return discovery;
    }

    public Freshness freshness() {
        return freshness;
    }

    public StatusChanges changes() {
        return changes;
    }

    public NodeSetup setup() {
        return setup;
    }

    public Tuning tuning() {
        return tuning;
    }

    public Epoch epoch() {
        return epoch;
    }

    public ClusterState state() {
        return state;
    }

    public RaftView raft() {
        return raft;
    }

    /** Returns the addresses of the nodes that were known before the current epoch. */
    public List<String> previousAddresses() {
        return previousAddresses;
    }

    /** Returns the time of this step by the monotonic clock. */
    public long nanos() {
        return clock.now().nanos();
    }

    public long wallMillis() {
        return clock.now().wallMillis();
    }

    public void emit(Effect effect) {
        outbox.emit(effect);
    }

    /** Sends a message, unless this node is excluded or the receiver's protocol version is too old for the message. */
    public void send(NodeId to, Message message) {
        if (!member.isExcluded() && (message.protocol() == Protocol.FIRST || message.protocol() <= versions.of(to))) {
            outbox.send(to, message);
        }
    }

    /** Sets the epoch of the log that was found on disk. */
    public void resumeEpoch(Epoch stored) {
        epoch = stored;
    }

    /** Switches to a new epoch and discards the replicated state of the previous one. */
    public void beginEpoch(Epoch next) {
        Invariants.require(!epoch.isAfter(next), "the epoch decreases");
        previousAddresses =
                state.table().view().nodes().stream().map(Node::address).toList();
        epoch = next;
        freshness.leasesLost(nanos());
        state = new ClusterState(state.clusterId());
        emit(new Effect.KeysRestored(0));
        member.epochBegun();
        changes.tableChanged();
    }

    /** Enters a cluster whose state is not known yet. */
    public void enterCluster(UUID clusterId) {
        member.enteredCluster();
        state = new ClusterState(clusterId);
    }

    public void stateRestored(ClusterState restored) {
        state = restored;
    }

    /** Records the initial view of a new Raft instance, which starts with a different log. */
    public void raftReplaced(RaftView first) {
        raft = first;
    }

    public void raftStepped(RaftView next) {
        Invariants.require(
                next.term() >= raft.term() && next.commit() >= raft.commit(), "term or commit index decreases");
        Invariants.require(
                next.applied() <= next.commit() && next.commit() <= next.lastIndex(), "positions out of order");
        Invariants.require(!next.isAlone() || member.tieBreaker().isGiven(), "alone without a tie-breaker");
        raft = next;
    }

    /** Applies the settings of the cluster. */
    public void tune(Map<String, String> settings) {
        tuning = setup.underCluster().apply(settings);
        liveness.setTiming(tuning.liveness());
    }

    /** Adopts the node id that was reserved for this node's name. */
    public void rename(NodeId id) {
        assert !member.inCluster() : "a member changes its id";
        setup = setup.renamed(id);
        viewChanged(topology.view()); // Recompute the list of other nodes, which depends on this node's id.
    }

    public void viewChanged(Set<NodeId> members) {
        topology.viewChanged(members, self());
        outbox.retainSendTimes(members::contains);
    }

    /** Records why the cluster does not admit this node. The node may ask again. */
    public void refused(String text) {
        String why = SharedTexts.forAdministrator(setup.remedyStyle(), text);
        if (!member.refusal().equals(Optional.of(why))) {
            member.refused(why);
            localEvents.add(
                    EventType.DEGRADED,
                    Severity.CRITICAL,
                    setup.self().name(),
                    "the cluster does not admit this node: " + why,
                    Map.of("problem", why));
            changes.changedNow();
        }
    }

    /**
     * Returns the {@link Wording} that phrases the advice in messages for operators. The advice depends on the
     * configured style for naming operations, and on whether this node currently has a quorum.
     */
    public Wording wording() {
        return new Wording(setup.remedyStyle(), raft().quorum());
    }

    /** Returns the text of a remedy as it is shown to the users of this node; see {@link #wording}. */
    public String name(Remedy remedy) {
        return wording().name(remedy);
    }

    /** Excludes this node from the cluster: it sends nothing until it is restarted. */
    public void expelled(String why) {
        member.exclude();
        refused(why);
    }

    /**
     * Returns true if this node is going to bootstrap a cluster on its own, unless it finds an existing cluster first.
     */
    public boolean willBootstrap() {
        return !member.inCluster()
                && !member.isExcluded()
                && setup.joinOptions().first().isPresent();
    }

    public NodeId self() {
        return setup.self().id();
    }

    /** Returns whether this node's copy of the node table contains its own row. */
    public boolean isInTable() {
        return state.table().find(self()).isPresent();
    }

    public boolean isLeader() {
        return raft.leader().filter(self()::equals).isPresent() && raft.role() == RaftRole.LEADER;
    }

    /**
     * Returns the Raft leader, or empty if the leader is unknown or known to be lost.
     *
     * <p>A voter forgets a lost leader when it starts an election. An observer starts no elections, and so keeps the id
     * of a lost leader. On an observer without a quorum, this method therefore also checks that the leader is online.
     */
    public Optional<NodeId> leader() {
        boolean isOutdated = raft.role() == RaftRole.OBSERVER && !raft.quorum();
        return isOutdated ? raft.leader().filter(liveness::isOnline) : raft.leader();
    }

    /** Returns true for this node, and for any node that this node observes as online. */
    public boolean isOnline(NodeId id) {
        return id.equals(self()) || liveness.isOnline(id);
    }

    /** Returns true if the latest failure decision in the log says that the node is online. */
    public boolean isOnlineInLog(NodeId id) {
        return state.nodeCondition(id)
                .filter(condition -> condition.state() == NodeState.ONLINE)
                .isPresent();
    }

    /**
     * Returns the log's record of a node that is offline or has left, if this node has no observation of its own.
     * Returns empty until this node has caught up, because an older record may be outdated.
     */
    public Optional<NodeCondition> recordedAbsence(NodeId id) {
        boolean isUnheard = liveness.peer(id)
                .filter(peer -> peer.state() == NodeState.UNKNOWN)
                .isPresent();
        return isUnheard && member.isCaughtUp()
                ? state.nodeCondition(id).filter(condition -> condition.state() != NodeState.ONLINE)
                : Optional.empty();
    }

    /**
     * Returns the nodes that this node observes as offline, although they are online according to the log. A pause of
     * this node adds no node to the list, because the pause says nothing about the other nodes.
     */
    public List<NodeId> lostOnlyHere() {
        return liveness().in(NodeState.OFFLINE).stream()
                .filter(this::isOnlineInLog)
                .toList();
    }

    /**
     * Returns true if this node has not heard from a peer yet, but the peer is probably running. Either of the
     * following is sufficient:
     *
     * <ul>
     *   <li>The peer is in the network view.
     *   <li>The log shows the peer as online. If the view contains any other node, the peer must also have come online
     *       since this node started. An older state in the log is not trusted, because it is outdated after a restart
     *       of the whole cluster.
     * </ul>
     */
    public boolean isPresumedRunning(Peer peer) {
        if (peer.state() != NodeState.UNKNOWN) {
            return false;
        }
        long startedMillis = wallMillis() - clock.uptimeNanos() / 1_000_000;
        return topology.view().contains(peer.id())
                || state.nodeCondition(peer.id())
                        .filter(condition -> condition.state() == NodeState.ONLINE)
                        .filter(condition ->
                                topology.otherNodes().isEmpty() || condition.sinceMillis() >= startedMillis)
                        .isPresent();
    }

    /** Returns true if a message from the peer has arrived within the suspect timeout. */
    public boolean wasHeardRecently(Peer peer) {
        return peer.wasHeardAfter(nanos() - tuning.liveness().suspect().toNanos());
    }

    /** Returns whether this node and the log disagree on whether a node is online. */
    public boolean differsFromLog(Peer peer) {
        return peer.state() != NodeState.UNKNOWN && differsFromLog(peer.id(), peer.state());
    }

    /** Returns whether an observed state and the log disagree on whether a node is online. */
    public boolean differsFromLog(NodeId id, NodeState observed) {
        return (observed == NodeState.ONLINE) != isOnlineInLog(id);
    }

    /** Returns the number of changes by which another node's copy of the node table lags behind this node's copy. */
    public long lagOf(NodeFacts reported) {
        return Math.max(0, state.table().version() - reported.version());
    }

    /**
     * Returns the tie-breaker of a node. If the node has not reported its tie-breaker yet, the tie-breaker counts as
     * unreachable.
     */
    public TieBreakerPlace tieBreakerOf(NodeId id) {
        return id.equals(self())
                ? member.tieBreaker()
                : peers.factsOf(id).map(NodeFacts::tieBreaker).orElse(TieBreakerPlace.AWAY);
    }

    public boolean isSynced() {
        return member.isCaughtUp() && raft.quorum() && member.disk() == DiskState.WORKS;
    }

    public Optional<MaintenanceWindow> maintenance(NodeId id) {
        return state.failureDecisions().maintenances().of(id, wallMillis());
    }

    /** Returns the maintenance window that drains a node, which excludes the window of the whole cluster. */
    public Optional<MaintenanceWindow> ownWindow(NodeId id) {
        return maintenance(id).filter(window -> !window.wholeCluster());
    }

    public String nameOf(NodeId id) {
        boolean isNewHere = id.equals(self()) && state.table().find(id).isEmpty();
        return isNewHere ? setup.self().name() : state.nameOf(id);
    }

    /** Returns the zone of a node; empty if it has none, or if this node has not heard from it. */
    public Optional<String> zoneOf(NodeId id) {
        return id.equals(self())
                ? setup().zone()
                : peers().factsOf(id).flatMap(facts -> facts.platform().zone());
    }
}
