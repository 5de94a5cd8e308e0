package io.arewealive.core.consensus.machine;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.liveness.FailureDetector;
import io.arewealive.core.consensus.liveness.Peer;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftInput;
import io.arewealive.core.consensus.raft.RaftRole;
import io.arewealive.core.consensus.raft.RaftView;
import io.arewealive.core.consensus.state.ClusterState;
import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Freshness;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.core.consensus.step.Now;
import io.arewealive.core.consensus.step.TieBreakerPlace;
import io.arewealive.event.EventType;
import io.arewealive.maintenance.MaintenanceWindow;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** State shared by the parts of a node's machine during a step: current knowledge, time and outgoing effects. Makes no decisions. */
final class MachineContext {

    /** For how long after its start a node reports no pauses. */
    static final long STARTUP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long LONG_AGO_NANOS = Duration.ofHours(1).toNanos();
    private static final long PAUSE_REPORT_NANOS = Duration.ofMinutes(1).toNanos();

    NodeSetup setup;
    final FailureDetector liveness;
    final Map<NodeId, NodeFacts> facts = new TreeMap<>();
    final Map<NodeId, FactsReceipt> factsReceipts = new HashMap<>();
    final Map<NodeId, RoundTrip> roundTrips = new TreeMap<>();

    /** The latest observation of each node that neighbours have passed on since the quorum was lost. */
    final Map<NodeId, MonitoringMessage.RelayedObservation> relayedObservations = new HashMap<>();

    final LocalEvents localEvents;
    final KeyExpiry keyExpiry = new KeyExpiry();
    final Freshness freshness = new Freshness();
    final StatusChanges changes = new StatusChanges();
    Tuning tuning;
    Epoch epoch = Epoch.FIRST;
    /** Addresses of the nodes that were known before the current epoch. */
    List<String> formerAddresses = List.of();

    /** Addresses of the other nodes in the discovery table. */
    List<String> discoveredAddresses = List.of();

    /** Whether the channel waits for these addresses. Without them it would create a view of its own, and merging views is slow. */
    boolean awaitsAddresses;

    /** Tests whether the discovery table confirms that a node has stopped. */
    Predicate<NodeId> isGone = node -> false;

    RaftPermission permission = RaftPermission.ALL;
    Now now;
    ClusterState state;
    RaftView raft;
    Set<NodeId> view = Set.of();

    /** The view without this node. */
    List<NodeId> otherNodes = List.of();
    /** Whether this node monitors only its {@link Neighbours}. */
    boolean isLargeCluster;

    /** Whether this node of a large cluster has agreed with the log for a while, so that its neighbours monitor it as it monitors them. */
    boolean hasSettledNeighbours;

    /** Whether the cluster is too large for a view; see {@link ViewSuspension}. The view then contains only this node. */
    boolean isViewSuspended;

    /** Whether this node has to monitor all others, however many there are. */
    boolean monitorsAllNodes;

    /** The nodes that receive heartbeats if the cluster is small. */
    List<NodeId> allReceivers = List.of();

    /** The nodes that receive heartbeats if the cluster is large. */
    List<NodeId> selectedReceivers = List.of();

    /** The nodes that the {@link PullTree} assigns to this one. */
    List<NodeId> preferredUpstreams = List.of();

    /** The last leader whose log this node has followed, and when that leader was last heard, by the wall clock. */
    Optional<LeaderContact> leaderContact = Optional.empty();

    /** Nodes whose state changed, as observed by this node, while there was no quorum to confirm it. */
    final Set<NodeId> changedWithoutQuorum = new HashSet<>();

    boolean inCluster;
    boolean caughtUp;
    boolean leaving;
    DiskState disk = DiskState.WORKS;
    /** The tie-breaker configured for a two-node cluster. */
    TieBreakerPlace tieBreaker = TieBreakerPlace.NONE;

    boolean excluded;
    Optional<String> refusal = Optional.empty();
    long startedNanos;
    private boolean tableChanged;
    private long totalDelayNanos;
    private long worstPauseNanos;
    private long worstPauseAtNanos;
    private final Map<NodeId, Long> lastSentNanos = new HashMap<>();
    private List<Effect> effects = new ArrayList<>();
    private List<RaftInput> raftInputs = new ArrayList<>();

    /** Latency and clock offset of a node, when the request was sent that measured them, and the wall-clock time in the reply. */
    record RoundTrip(double latencyMillis, double clockOffsetMillis, long sentNanos, long wallMillis) {
        private static final long MAX_DRIFT_MILLIS = 250;

        /** Returns what the clock of that node shows now at most. */
        long latestMillisAt(Now now) {
            return wallMillis + (now.nanos() - sentNanos) / 1_000_000;
        }

        /** Returns the measured offset, corrected if the clock of this node has been set since. */
        double clockOffsetAt(Now now) {
            double current = latestMillisAt(now) - latencyMillis / 2 - now.wallMillis();
            return Math.abs(current - clockOffsetMillis) > MAX_DRIFT_MILLIS + latencyMillis
                    ? current
                    : clockOffsetMillis;
        }
    }

    /** When the facts of a node were reported, and by how many changes its table was behind then. */
    record FactsReceipt(long atNanos, long lag) {}

    record LeaderContact(NodeId leader, long wallMillis) {}

    MachineContext(NodeSetup setup, ClusterState state, RaftView raft, FailureDetector liveness, Now now) {
        this.setup = setup;
        this.state = state;
        this.raft = raft;
        this.liveness = liveness;
        this.tuning = setup.tuning();
        this.now = now;
        this.startedNanos = now.nanos();
        this.localEvents = new LocalEvents(this, setup.incarnation());
    }

    /** Switches to a new epoch and discards the replicated state of the previous one. */
    void beginEpoch(Epoch next) {
        formerAddresses =
                state.table().view().nodes().stream().map(Node::address).toList();
        epoch = next;
        freshness.leasesLost(now.nanos());
        state = new ClusterState(state.clusterId());
        emit(new Effect.KeysRestored(0));
        caughtUp = false;
        tableChanged();
    }

    /** Requests publication of a new snapshot within the normal interval, after a change that may affect any node. */
    void changed() {
        changes.addAllRows();
    }

    /** Requests the same in this step. */
    void changedNow() {
        changes.addAllRows();
        changes.hurry();
    }

    /** Requests publication in this step and an update of the monitored nodes after rows of the node table were edited. */
    void tableEdited() {
        changes.hurry();
        tableChanged = true;
    }

    /** Requests the same after a change that may affect any node. */
    void tableChanged() {
        changed();
        tableEdited();
    }

    boolean takeTableChanged() {
        boolean taken = tableChanged;
        tableChanged = false;
        return taken;
    }

    /** Records the delay of this step. Delays during startup do not count as pauses. */
    void stepDelayed(long lateNanos) {
        totalDelayNanos += lateNanos;
        boolean starting = now.nanos() - startedNanos < STARTUP_NANOS;
        if (!starting && (lateNanos > worstPauseNanos || now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS)) {
            worstPauseNanos = lateNanos;
            worstPauseAtNanos = now.nanos();
        }
    }

    /** Returns the total delay of all steps. */
    long totalDelayNanos() {
        return totalDelayNanos;
    }

    /** Returns the monotonic time minus the total delay, so that pauses of this process do not count. */
    long activeNanos() {
        return now.nanos() - totalDelayNanos;
    }

    /** Returns the longest delay within the last minute. */
    long recentPauseNanos() {
        return now.nanos() - worstPauseAtNanos > PAUSE_REPORT_NANOS ? 0 : worstPauseNanos;
    }

    /** Records why the cluster does not admit this node. The node may ask again. */
    void refused(String why) {
        if (!refusal.equals(Optional.of(why))) {
            refusal = Optional.of(why);
            localEvents.add(
                    EventType.DEGRADED,
                    Severity.CRITICAL,
                    setup.self().name(),
                    "the cluster does not admit this node: " + why,
                    Map.of("problem", why));
            changedNow();
        }
    }

    /** Excludes this node from the cluster: it sends nothing until it is restarted. */
    void expelled(String why) {
        excluded = true;
        leaving = true;
        refused(why);
    }

    /** Returns whether this node will bootstrap its cluster, unless one already exists. */
    boolean willBootstrap() {
        return !inCluster && !excluded && setup.arrival().first().isPresent();
    }

    NodeId self() {
        return setup.self().id();
    }

    /** Returns whether this node's copy of the node table contains its own row. */
    boolean isInTable() {
        return state.table().find(self()).isPresent();
    }

    boolean isLeader() {
        return raft.leader().filter(self()::equals).isPresent() && raft.role() == RaftRole.LEADER;
    }

    /**
     * Returns the leader, if one is known and not known to be lost. A voter forgets a lost leader when it starts an election; an observer starts
     * none and keeps its name.
     */
    Optional<NodeId> leader() {
        boolean isOutdated = raft.role() == RaftRole.OBSERVER && !raft.quorum();
        return isOutdated ? raft.leader().filter(liveness::isOnline) : raft.leader();
    }

    /** Returns whether a node is this one, or online as observed by this one. */
    boolean isOnline(NodeId id) {
        return id.equals(self()) || liveness.isOnline(id);
    }

    /** Returns whether the latest failure decision on a node is that it is online. */
    boolean isOnlineInLog(NodeId id) {
        return state.nodeCondition(id)
                .filter(condition -> condition.state() == NodeState.ONLINE)
                .isPresent();
    }

    /**
     * Returns whether a node that has not been heard yet is probably running. If there is a view, the log counts only for nodes that have come
     * online since this one started: it is outdated after a restart of the whole cluster.
     */
    boolean isPresumedRunning(Peer peer) {
        if (peer.state() != NodeState.UNKNOWN) {
            return false;
        }
        long startedMillis = now.wallMillis() - (now.nanos() - startedNanos) / 1_000_000;
        return view.contains(peer.id())
                || state.nodeCondition(peer.id())
                        .filter(condition -> condition.state() == NodeState.ONLINE)
                        .filter(condition -> otherNodes.isEmpty() || condition.sinceMillis() >= startedMillis)
                        .isPresent();
    }

    /** Returns whether a message of a node has arrived within the time after which it would be suspect. */
    boolean wasHeardRecently(Peer peer) {
        return peer.wasHeardAfter(now.nanos() - tuning.liveness().suspect().toNanos());
    }

    /** Returns whether this node and the log disagree on whether a node is online. */
    boolean differsFromLog(Peer peer) {
        return peer.state() != NodeState.UNKNOWN && differsFromLog(peer.id(), peer.state());
    }

    /** Returns whether an observed state and the log disagree on whether a node is online. */
    boolean differsFromLog(NodeId id, NodeState observed) {
        return (observed == NodeState.ONLINE) != isOnlineInLog(id);
    }

    /** Returns by how many changes the table of another node is behind that of this one. */
    long lagOf(NodeFacts reported) {
        return Math.max(0, state.table().version() - reported.version());
    }

    /** Returns whether a node has not reported a failure of its disk. */
    boolean canWrite(NodeId id) {
        NodeFacts known = facts.get(id);
        return known == null || known.disk() == DiskState.WORKS;
    }

    /** Returns the tie-breaker of a node; an unreachable one while it is not known. */
    TieBreakerPlace tieBreakerOf(NodeId id) {
        return id.equals(self())
                ? tieBreaker
                : Optional.ofNullable(facts.get(id)).map(NodeFacts::tieBreaker).orElse(TieBreakerPlace.AWAY);
    }

    List<NodeId> heartbeatReceivers() {
        return isLargeCluster ? selectedReceivers : allReceivers;
    }

    boolean isSynced() {
        return caughtUp && raft.quorum() && disk == DiskState.WORKS;
    }

    Optional<MaintenanceWindow> maintenance(NodeId id) {
        return state.failureDecisions().maintenances().of(id, now.wallMillis());
    }

    String nameOf(NodeId id) {
        boolean isNewHere = id.equals(self()) && state.table().find(id).isEmpty();
        return isNewHere ? setup.self().name() : state.nameOf(id);
    }

    /** Returns the protocol version of a node: as it reports itself, or as last recorded in the replicated state. */
    int protocol(NodeId id) {
        if (id.equals(self())) {
            return Protocol.VERSION;
        }
        return Optional.ofNullable(facts.get(id)).map(NodeFacts::protocol).orElseGet(() -> state.protocol(id));
    }

    /** Returns whether a node runs a version before this one. The first protocol version in the log also means "not recorded yet". */
    boolean isKnownToLack(NodeId id, int version) {
        int known = protocol(id);
        return known < version && (known > Protocol.FIRST || facts.containsKey(id));
    }

    /**
     * Returns why a feature cannot be used yet: a node in the table is known not to support it. A node whose version is unknown does not
     * count, because one that crashes while it joins would block the feature for ever.
     *
     * @param version the {@link Protocol} version that introduced the feature
     */
    Optional<String> incompatibility(int version) {
        return version == Protocol.FIRST
                ? Optional.empty()
                : state.table().view().nodes().stream()
                        .filter(node -> isKnownToLack(node.id(), version))
                        .findFirst()
                        .map(node -> node.name()
                                + " runs an older version of AWA, which does not support this yet; upgrade"
                                + " all nodes first, or delete a node that does not return (awa node"
                                + " delete)");
    }

    void emit(Effect effect) {
        effects.add(effect);
    }

    /** Emits an effect before all others of this step, so that its result is visible to receivers of the others. */
    void emitFirst(Effect effect) {
        effects.add(0, effect);
    }

    void send(NodeId to, Message message) {
        if (!excluded && (message.protocol() == Protocol.FIRST || message.protocol() <= protocol(to))) {
            if (!(message instanceof Message.Ping || message instanceof Message.PingReply)) {
                lastSentNanos.put(to, now.nanos());
            }
            effects.add(new Effect.Send(to, message));
        }
    }

    /**
     * Returns when this node last sent a message to a node that replaces a heartbeat; a time long ago if it never did. Pings do not, because they
     * would shift the heartbeats for that node to a step of their own.
     */
    long lastSentNanos(NodeId node) {
        return lastSentNanos.getOrDefault(node, startedNanos - LONG_AGO_NANOS);
    }

    /** Sets the nodes of the network view, and forgets the send times of the nodes that have left it. */
    void view(Set<NodeId> members) {
        view = members;
        otherNodes = members.stream().filter(node -> !node.equals(self())).toList();
        lastSentNanos.keySet().retainAll(members);
    }

    /** Forgets the send times of the nodes that are neither in the view nor among these. */
    void retainSendTimes(Set<NodeId> nodes) {
        lastSentNanos.keySet().removeIf(node -> !nodes.contains(node) && !view.contains(node));
    }

    void raft(RaftInput input) {
        raftInputs.add(input);
    }

    List<RaftInput> takeRaftInputs() {
        List<RaftInput> taken = raftInputs;
        raftInputs = new ArrayList<>();
        return taken;
    }

    List<Effect> takeEffects() {
        List<Effect> taken = effects;
        effects = new ArrayList<>();
        taken.replaceAll(this::inEpoch);
        return taken;
    }

    private Effect inEpoch(Effect effect) {
        if (effect instanceof Effect.Send send) {
            return new Effect.Send(send.to(), send.message().inEpoch(epoch));
        }
        return effect instanceof Effect.Broadcast all
                ? new Effect.Broadcast(all.message().inEpoch(epoch))
                : effect;
    }
}
