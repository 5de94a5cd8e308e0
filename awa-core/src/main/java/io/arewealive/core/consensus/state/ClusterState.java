package io.arewealive.core.consensus.state;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.nodetable.NodeTableState;
import io.arewealive.core.consensus.nodetable.NodeTableState.Cause;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvChange;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The replicated state of the cluster: node table, failure decisions, cluster-wide settings, key-value store, cluster
 * events, and the outcomes of recent commands.
 *
 * <p>Deterministic: applies log entries and returns their outcomes, writes and restores snapshots, and does nothing
 * else. Called from the loop only.
 */
public final class ClusterState {

    /** The author of the commands that the leader submits by itself. */
    public static final String OWN_AUTHOR = "cluster";

    private static final int FORMAT = 5;
    private static final int MAX_SETTINGS = 1_000;
    private static final int PROTOCOLS = 1;
    private static final int INDEPENDENT_WINDOWS = 2;

    /**
     * The effects of one applied entry.
     *
     * @param outcome the outcome of the command; empty if the entry contains none
     * @param leases the leases that were granted or renewed
     * @param affectedNodes see {@link Command#affectedNodes}
     */
    public record Applied(
            long index,
            Optional<Outcome> outcome,
            boolean tableChanged,
            List<Event> events,
            List<KvChange> changes,
            List<Long> leases,
            Optional<List<NodeId>> affectedNodes) {

        /** Returns true if the entry granted or renewed leases and changed no key. */
        public boolean affectsOnlyLeases() {
            return !leases.isEmpty() && changes.isEmpty();
        }

        static Applied nothing(long index, List<Event> events) {
            return new Applied(index, Optional.empty(), false, events, List.of(), List.of(), Optional.empty());
        }
    }

    private UUID clusterId;
    private NodeTableState table = new NodeTableState();
    private FailureDecisions failureDecisions = new FailureDecisions();
    private final Map<NodeId, NodeProgress> progress = new TreeMap<>();
    private final Map<NodeId, Integer> protocols = new TreeMap<>();
    private long protocolChangeCount;
    private KvState kv = new KvState();
    private RecentCommands recentCommands = new RecentCommands();
    private EventLog events = new EventLog(EventStream.CLUSTER, 0);
    private long timeMillis;
    private long lastChangeIndex;
    private ReplicatedSettings replicatedSettings = ReplicatedSettings.DEFAULTS;

    public ClusterState(UUID clusterId) {
        this.clusterId = clusterId;
    }

    public UUID clusterId() {
        return clusterId;
    }

    public NodeTableState table() {
        return table;
    }

    public EventLog events() {
        return events;
    }

    /** Returns the cluster-wide settings. */
    public ReplicatedSettings replicatedSettings() {
        return replicatedSettings;
    }

    /**
     * Returns a snapshot of the initial state of a new cluster, whose fencing tokens are greater than {@code
     * tokenFloor}.
     */
    public static Bytes bootstrapSnapshot(UUID clusterId, Map<String, String> settings, long tokenFloor) {
        var state = new ClusterState(clusterId);
        state.kv.startTokensAfter(tokenFloor);
        state.replicatedSettings = ReplicatedSettings.of(settings);
        return state.snapshot();
    }

    public Optional<NodeCondition> nodeCondition(NodeId id) {
        return failureDecisions.alarms().condition(id);
    }

    /** Returns the failure decisions, alerts and maintenance windows. */
    public FailureDecisions failureDecisions() {
        return failureDecisions;
    }

    /** Returns the latest time in the log in milliseconds since 1970. It never decreases. */
    public long timeMillis() {
        return timeMillis;
    }

    /** Returns the progress of a voter, as recorded by the leaders. */
    public NodeProgress progress(NodeId id) {
        return progress.getOrDefault(id, NodeProgress.NONE);
    }

    /**
     * Returns how often this node's copy of the state has recorded a node's protocol version. The count is not
     * replicated.
     */
    public long protocolChangeCount() {
        return protocolChangeCount;
    }

    /**
     * Returns true if the log has recorded a protocol version for the node, which proves that the node has run. {@code
     * Protocol.FIRST} is never recorded.
     */
    public boolean hasRecordedProtocol(NodeId id) {
        return protocol(id) > Protocol.FIRST;
    }

    /** Returns the highest version of the {@link Protocol} that a node is known to support. */
    public int protocol(NodeId id) {
        return protocols.getOrDefault(id, Protocol.FIRST);
    }

    /**
     * Returns the index of the latest entry that did more than renew leases or record the progress of a voter; 0 if no
     * such entry was applied since startup.
     */
    public long lastChangeIndex() {
        return lastChangeIndex;
    }

    public KvState kv() {
        return kv;
    }

    public Optional<RememberedOutcome> findOutcome(CommandId id) {
        return recentCommands.find(id);
    }

    /** Returns whether the command may have been applied although its outcome is no longer stored. */
    public boolean mayHaveForgotten(CommandId id) {
        return recentCommands.mayHaveForgotten(id.logIndex().orElse(0));
    }

    /** Applies one committed entry. */
    public Applied apply(Entry entry, Membership membership) {
        return switch (entry.kind()) {
            case NOOP -> Applied.nothing(entry.index(), List.of());
            case MEMBERSHIP -> {
                progress.keySet()
                        .removeIf(node -> !membership.isVoter(node)); // the progress of former voters is irrelevant
                yield Applied.nothing(entry.index(), List.of(votersEvent(membership)));
            }
            case COMMAND -> applyCommand(entry);
        };
    }

    private Applied applyCommand(Entry entry) {
        Envelope envelope = Envelope.decode(entry.payload());
        Optional<Outcome> before = recentCommands.findEarlierOutcome(envelope, entry.index());
        if (before.isPresent()) {
            return new Applied(entry.index(), before, false, List.of(), List.of(), List.of(), Optional.of(List.of()));
        }
        timeMillis = Math.max(timeMillis, envelope.timeMillis());
        if (changesState(envelope.command())) {
            lastChangeIndex = entry.index();
        }
        var context = new CommandContext(entry.index(), envelope);
        long versionBefore = table.version();
        CommandResult result = envelope.command().apply(context);
        recentCommands.add(envelope.id(), new RememberedOutcome(result, entry.index()));
        return new Applied(
                entry.index(),
                Optional.of(result.outcome(envelope.id(), false)),
                table.version() != versionBefore,
                context.publishedEvents,
                context.changes,
                context.leases,
                envelope.command().affectedNodes());
    }

    private boolean changesState(Command command) {
        return command instanceof Command.RecordProgress progressed
                ? progressed.incarnation() != progress(progressed.node()).incarnation()
                : !command.isRenewal();
    }

    /**
     * The context in which one command is applied: its metadata, the operations on this state, and the collected
     * effects.
     */
    final class CommandContext {

        private final long index;
        private final Envelope envelope;
        private final List<Event> publishedEvents = new ArrayList<>(1);
        private final List<KvChange> changes = new ArrayList<>(1);
        private final List<Long> leases = new ArrayList<>(1);

        private CommandContext(long index, Envelope envelope) {
            this.index = index;
            this.envelope = envelope;
        }

        long index() {
            return index;
        }

        String author() {
            return envelope.author();
        }

        long timeMillis() {
            return timeMillis;
        }

        NodeTableState table() {
            return table;
        }

        String nameOf(NodeId node) {
            return ClusterState.this.nameOf(node);
        }

        KvState keyValueState() {
            return kv;
        }

        WriteContext writeContext() {
            return new WriteContext(author(), timeMillis, replicatedSettings.kvMaxBytes(), changes::add, leases::add);
        }

        private CommandResult done() {
            return CommandResult.done(table.version());
        }

        /** Publishes a cluster event. */
        CommandResult addEvent(
                EventType type, Severity severity, String subject, String message, Map<String, String> details) {
            publishedEvents.add(events.add(timeMillis, type, severity, subject, message, details));
            return done();
        }

        /**
         * Runs an operation on the failure decisions. The operation returns a result only if it refuses the command;
         * otherwise the command succeeds.
         */
        CommandResult applyFailureDecision(Function<FailureDecisions, Optional<CommandResult>> what) {
            return what.apply(failureDecisions).orElseGet(this::done);
        }

        CommandResult edit(TableEdit edit) {
            Optional<Node> gone = findAffected(edit);
            NodeTableState.Result edited =
                    table.apply(edit, cause(), ClusterState.this::isOnline, replicatedSettings.changesKept());
            if (edited instanceof NodeTableState.Result.Refused refused) {
                return CommandResult.refused(refused.reason(), table.version(), refused.message());
            }
            ((NodeTableState.Result.Done) edited).changes().forEach(change -> {
                addChangeEvent(change, gone, edit instanceof TableEdit.Announce || author().equals(OWN_AUTHOR));
                if (change.action() == NodeChange.Action.DELETE) {
                    failureDecisions.forget(change.nodeId());
                    progress.remove(change.nodeId());
                    protocols.remove(change.nodeId());
                }
            });
            return done();
        }

        private Cause cause() {
            return new Cause(envelope.id(), Instant.ofEpochMilli(timeMillis), author());
        }

        private void addChangeEvent(NodeChange change, Optional<Node> before, boolean isAutomatic) {
            Node shown = change.data().or(() -> before).orElseThrow();
            String what = switch (change.action()) {
                case CREATE -> shown.name() + " is in the table, at " + shown.address();
                case UPDATE -> shown.name() + " changed, at " + shown.address();
                case DELETE -> shown.name() + " is out of the table";
            };
            Map<String, String> details = new TreeMap<>(Map.of(
                    "version", Long.toString(change.version()),
                    "action", change.action().name(),
                    "node", change.nodeId().toString(),
                    "author", change.author()));
            if (shown.lifetime() == Lifetime.EPHEMERAL && shown.claimed()) {
                details.putAll(turnover(change, isAutomatic));
            }
            addEvent(
                    EventType.TABLE_CHANGE,
                    Severity.INFO,
                    shown.name(),
                    what + " (version " + change.version() + ", by " + change.author() + ")",
                    details);
        }

        private Map<String, String> turnover(NodeChange change, boolean isAutomatic) {
            boolean isPlanned =
                    !isAutomatic || failureDecisions.maintenances().isInMaintenance(change.nodeId(), timeMillis);
            return switch (change.action()) {
                case CREATE -> Turnover.details(Turnover.Kind.JOINED);
                case UPDATE -> Map.of();
                case DELETE ->
                    nodeCondition(change.nodeId())
                            .filter(last -> last.state() == NodeState.OFFLINE && !isPlanned)
                            .map(Turnover::detailsOfLoss)
                            .orElseGet(() -> Turnover.details(Turnover.Kind.LEFT));
            };
        }

        /** Changes a setting and returns its previous value. */
        String assign(String key, String value) {
            Map<String, String> settings = new TreeMap<>(replicatedSettings.values());
            String before = settings.getOrDefault(key, "");
            if (value.isEmpty()) {
                settings.remove(key);
            } else if (settings.size() < MAX_SETTINGS || settings.containsKey(key)) {
                settings.put(key, value);
            }
            replicatedSettings = ReplicatedSettings.of(settings);
            return before;
        }

        CommandResult recordProgress(NodeId node, NodeProgress how) {
            if (table.find(node).isPresent()) {
                progress.merge(node, how, NodeProgress::merge);
            }
            return done();
        }

        /**
         * Returns true if the log records at least this protocol version for all nodes. Until it does, commands are
         * applied the way the oldest version applied them, so that a stored log always replays to the same state.
         *
         * @see ReplayVersions
         */
        boolean isSupportedByAll(int version) {
            // A node without a recorded version counts as running Protocol.FIRST, because that version is never
            // recorded. Such a node is ignored if it has no failure decision yet. Once all recorded versions are at
            // least UNKNOWN_VERSIONS, such a node is also ignored while it is not online.
            boolean ignoresAbsent =
                    !protocols.isEmpty() && Collections.min(protocols.values()) >= ReplayVersions.UNKNOWN_VERSIONS;
            return table.view().nodes().stream()
                    .map(Node::id)
                    .filter(node -> protocols.containsKey(node)
                            || nodeCondition(node)
                                    .filter(each -> !ignoresAbsent || each.state() == NodeState.ONLINE)
                                    .isPresent())
                    .allMatch(node -> protocol(node) >= version);
        }

        CommandResult setProtocol(NodeId node, int version) {
            if (version == Protocol.FIRST) {
                protocols.remove(node);
            } else if (table.find(node).isPresent()) {
                protocols.put(node, version);
            }
            protocolChangeCount++;
            return done();
        }

        void beginEpoch() {
            kv.raiseTokens(FencingTokens.floorAt(timeMillis));
            // Reset the applied indexes, because the other nodes start the new epoch with empty logs.
            progress.replaceAll((node, was) -> new NodeProgress(was.incarnation(), 0));
        }

        /**
         * Adapts a restored state to a new cluster, which none of the known nodes has joined yet and in which no lease
         * has a holder.
         */
        void beginCluster(long floor) {
            for (Node node : table.view().nodes()) {
                if (node.lifetime() == Lifetime.EPHEMERAL) {
                    failureDecisions.forget(node.id());
                } else {
                    failureDecisions.forgetCondition(node.id()); // keep the node's maintenance window
                }
            }
            table.reserveAll(cause(), replicatedSettings.changesKept());
            progress.clear();
            protocols.clear();
            kv.endLeases(
                    floor,
                    new WriteContext(author(), timeMillis, replicatedSettings.kvMaxBytes(), change -> {}, lease -> {}));
        }
    }

    private boolean isOnline(NodeId id) {
        return nodeCondition(id)
                .map(NodeCondition::state)
                .filter(NodeState.ONLINE::equals)
                .isPresent();
    }

    private Optional<Node> findAffected(TableEdit edit) {
        if (edit instanceof TableEdit.Delete delete) {
            return table.find(delete.id());
        }
        return edit instanceof TableEdit.Announce announce
                ? table.findByName(announce.node().name())
                : Optional.empty();
    }

    void setClusterId(UUID cluster) {
        clusterId = cluster;
    }

    private Event votersEvent(Membership membership) {
        List<String> names =
                membership.voters().stream().map(this::nameOf).sorted().toList();
        return events.add(
                timeMillis,
                EventType.VOTERS,
                Severity.INFO,
                "cluster",
                (membership.isJoint() ? "changing the voters to " : "the voters are ") + String.join(", ", names),
                Map.of("voters", String.join(",", names), "joint", Boolean.toString(membership.isJoint())));
    }

    public String nameOf(NodeId id) {
        return table.find(id).map(Node::name).orElseGet(id::brief);
    }

    /** Encodes the whole state for a snapshot. */
    public Bytes snapshot() {
        return capture().get();
    }

    /**
     * Captures the current state for a snapshot. The returned supplier encodes the captured state. It may be called
     * once, on any thread, even while this state keeps changing. The keys may be numerous, so this method only lists
     * them and leaves their encoding to the supplier.
     */
    public Supplier<Bytes> capture() {
        var out = new WireWriter(64 * 1024);
        out.u8(FORMAT).uuid(clusterId).i64(timeMillis);
        table.write(out);
        out.list(
                replicatedSettings.values().entrySet(),
                (w, e) -> w.text(e.getKey()).text(e.getValue()));
        failureDecisions.write(out);
        recentCommands.write(out);
        events.write(out);
        out.list(
                progress.entrySet(),
                (w, e) -> e.getValue().write(w.uuid(e.getKey().value())));
        Consumer<WireWriter> keys = kv.capture();
        Map<NodeId, Integer> known = new TreeMap<>(protocols);
        List<NodeId> independent = failureDecisions.maintenances().independent();
        return () -> {
            keys.accept(out);
            writeOptionalParts(out, known, independent);
            return out.toBytes();
        };
    }

    /**
     * Restores the state from a snapshot.
     *
     * @throws WireException if the snapshot is damaged or was written by a newer version
     */
    public static ClusterState restore(Bytes bytes) {
        var in = new WireReader(bytes);
        int format = in.u8();
        if (format != FORMAT) {
            throw new WireException(
                    "unsupported snapshot format " + format + ": this version supports format " + FORMAT);
        }
        var state = new ClusterState(in.uuid());
        state.timeMillis = in.i64();
        state.table = NodeTableState.read(in);
        Map<String, String> settings = new TreeMap<>();
        in.list(MAX_SETTINGS, r -> Map.entry(r.text(Command.MAX_KEY), r.text(Command.MAX_VALUE)))
                .forEach(e -> settings.put(e.getKey(), e.getValue()));
        state.replicatedSettings = ReplicatedSettings.of(settings);
        state.failureDecisions = FailureDecisions.read(in);
        state.recentCommands = RecentCommands.read(in);
        state.events = EventLog.read(EventStream.CLUSTER, in);
        in.list(NodeTableState.MAX_NODES, r -> Map.entry(new NodeId(r.uuid()), NodeProgress.read(r)))
                .forEach(e -> state.progress.put(e.getKey(), e.getValue()));
        state.kv = KvState.read(in);
        while (in.remaining() > 0) {
            state.readOptionalPart(in);
        }
        return state;
    }

    /**
     * Writes the optional parts of a snapshot, which were added after the first version of the format: the protocol
     * versions of the nodes, and the nodes with an independent maintenance window.
     *
     * <p>A node that does not know a part cannot read a snapshot that contains it, so an empty part is omitted. This
     * keeps snapshots readable during an upgrade, because a part stays empty until all nodes support the feature that
     * fills it.
     */
    private static void writeOptionalParts(WireWriter out, Map<NodeId, Integer> protocols, List<NodeId> independent) {
        if (!protocols.isEmpty()) {
            out.u8(PROTOCOLS)
                    .list(
                            protocols.entrySet(),
                            (w, e) -> w.uuid(e.getKey().value()).i32(e.getValue()));
        }
        if (!independent.isEmpty()) {
            out.u8(INDEPENDENT_WINDOWS).list(independent, (w, node) -> w.uuid(node.value()));
        }
    }

    private void readOptionalPart(WireReader in) {
        int number = in.u8();
        switch (number) {
            case PROTOCOLS ->
                in.list(NodeTableState.MAX_NODES, r -> Map.entry(new NodeId(r.uuid()), r.i32()))
                        .forEach(e -> protocols.put(e.getKey(), e.getValue()));
            case INDEPENDENT_WINDOWS ->
                in.list(NodeTableState.MAX_NODES, r -> new NodeId(r.uuid()))
                        .forEach(failureDecisions.maintenances()::makeIndependent);
            default -> throw new WireException("unknown part " + number + " in a snapshot");
        }
    }
}
