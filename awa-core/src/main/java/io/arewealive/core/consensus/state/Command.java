package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvCodec;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.nodetable.TableEditCodec;
import io.arewealive.core.consensus.state.ClusterState.CommandContext;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A command in the replicated log. It is encoded with its number first, which {@link #read} maps to its type; numbers
 * are never reused.
 *
 * <p>The effect of a command depends only on the replicated state and the command's {@link Envelope}.
 */
public interface Command {

    /** Maximum number of events that one write can publish. */
    int MAX_EVENTS = 100;

    /** The maximum length of a reason, in UTF-8 bytes. */
    int MAX_REASON = 1024;

    /** The maximum length of a setting's key, in UTF-8 bytes. */
    int MAX_KEY = 256;

    /** The maximum length of a setting's value, in UTF-8 bytes. */
    int MAX_VALUE = 16 * 1024;

    /** Writes the binary form, beginning with the number of the command. */
    void write(WireWriter out);

    /** Applies the command. Must be deterministic. */
    CommandResult apply(CommandContext context);

    /**
     * Returns the first version of the {@link Protocol} that supports this command. Only a command that is newer than
     * {@link Protocol#OLDEST_SUPPORTED} overrides this method.
     */
    default int protocol() {
        return Protocol.FIRST;
    }

    /** Returns the approximate size of the values in this command, in bytes. */
    default int bytes() {
        return 0;
    }

    /** Returns the leases that this command renews, or an empty list if the command is not a pure renewal. */
    default List<Long> renewedLeases() {
        return List.of();
    }

    /** Returns whether this command only renews leases. */
    default boolean isRenewal() {
        return !renewedLeases().isEmpty();
    }

    /** Returns whether this command, sent by the given author, only renews leases of AWA's own components. */
    default boolean isOwnRenewal(String author) {
        return KvKeys.isOwnAuthor(author) && isRenewal();
    }

    /**
     * Returns the nodes whose status this command may change, not counting their rows in the node table. Returns an
     * empty {@code Optional} if the command may change the status of any node.
     */
    default Optional<List<NodeId>> affectedNodes() {
        if (this instanceof OfNode command) {
            return Optional.of(List.of(command.node()));
        }
        return this instanceof OfNoNode ? Optional.of(List.of()) : Optional.empty();
    }

    /** A command that affects the status of exactly one node. */
    interface OfNode {
        NodeId node();
    }

    /** A command that affects no node's status, although it may change rows in the node table. */
    interface OfNoNode {}

    /** Reads a command. */
    static Command read(WireReader in) {
        int number = in.u8();
        if (number >= KvCodec.FIRST && number <= KvCodec.LAST) {
            return new Write(KvCodec.read(number, in));
        } else if (number <= TableEditCodec.LAST) {
            return new Edit(TableEditCodec.read(number, in));
        }
        return switch (number) {
            case 10 -> new FailureDecision(id(in), readState(in), in.text(MAX_REASON));
            case 11 -> new Elected(id(in), in.i64());
            case 12 -> new Assign(in.text(MAX_KEY), in.text(MAX_VALUE));
            case 30 -> new Recovered(id(in), in.i64());
            case 31 -> new Restored(in.text(MAX_REASON), in.i64());
            case 40 -> new ConfirmLoss(id(in));
            case 41 -> new ConfirmStable(id(in));
            case 42 -> new RecordMonitoring(in.i64());
            case 43 -> new BeginMaintenance(in.optional(Command::id), in.i64(), in.text(MAX_REASON));
            case 44 -> new EndMaintenance(in.optional(Command::id));
            case 45 -> new ExpireMaintenance();
            case 46 -> new Noop();
            case 47 -> new RecordProgress(id(in), in.i64(), in.i64());
            case 48 -> new SetProtocol(id(in), in.i32());
            case 49 -> WriteAndPublish.readFields(in);
            case 50 -> new RaiseTokens(in.i64());
            case 51 -> new ChangeLease(in.text(KvKeys.MAX_BYTES), in.i64(), in.i64());
            case 52 -> new WriteEach(in.list(WriteEach.MAX_WRITES, WriteAndPublish::readFields));
            case 80 -> new ExpireLease(in.i64(), in.i64());
            default -> throw new WireException("unknown command number " + number);
        };
    }

    private static NodeId id(WireReader in) {
        return new NodeId(in.uuid());
    }

    static NodeState readState(WireReader in) {
        String word = in.text(16);
        for (NodeState state : NodeState.values()) {
            if (state.word().equals(word)) {
                return state;
            }
        }
        throw new WireException("unknown node state " + word);
    }

    /** Edits the node table. */
    record Edit(TableEdit edit) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            TableEditCodec.write(out, edit);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.edit(edit);
        }
    }

    /** Records the leader's decision on the state of a node. */
    record FailureDecision(NodeId node, NodeState state, String reason) implements Command, OfNode {
        @Override
        public void write(WireWriter out) {
            out.u8(10).uuid(node.value()).text(state.word()).text(reason);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.apply(context, this));
        }
    }

    /** Records that a leader was elected. */
    record Elected(NodeId leader, long term) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(11).uuid(leader.value()).i64(term);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            String name = context.nameOf(leader);
            return context.addEvent(
                    EventType.LEADER,
                    Severity.INFO,
                    name,
                    name + " leads since term " + term,
                    Map.of("leader", name, "term", Long.toString(term)));
        }
    }

    /** Sets a cluster-wide setting. An empty value restores the default. */
    record Assign(String key, String value) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(12).text(key).text(value);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            String before = context.assign(key, value);
            return context.addEvent(
                    EventType.SETTING,
                    Severity.INFO,
                    key,
                    key + " is now " + (value.isEmpty() ? "the default" : value) + ", by " + context.author(),
                    Map.of("from", before, "to", value, "author", context.author()));
        }
    }

    /** Records that a node continues without the quorum, in a new epoch. */
    record Recovered(NodeId survivor, long epoch) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(30).uuid(survivor.value()).i64(epoch);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            context.beginEpoch();
            String name = context.table().find(survivor).isPresent() ? context.nameOf(survivor) : "a new node";
            Map<String, String> details = Map.of("epoch", Long.toString(epoch), "survivor", name);
            if (context.author().equals(OfflineLogSurvey.LOSSLESS_RECOVERY)) {
                String message = "epoch " + epoch + " begins: " + name + " continues with all data from the database";
                return context.addEvent(EventType.QUORUM, Severity.INFO, "cluster", message, details);
            }
            String cause = context.author().equals(OfflineLogSurvey.AUTOMATIC_RECOVERY)
                    ? context.author()
                    : "awa recover --force";
            return context.addEvent(
                    EventType.QUORUM,
                    Severity.CRITICAL,
                    "cluster",
                    "epoch " + epoch + " begins: " + name + " continues without the former quorum (" + cause
                            + "); what only the others had is lost",
                    details);
        }
    }

    /**
     * Records that a new cluster was created from a backup.
     *
     * @param from a human-readable description of the backup
     * @param floor all fencing tokens of the new cluster are greater than this value
     */
    record Restored(String from, long floor) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(31).text(from).i64(floor);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            context.beginCluster(floor);
            return context.addEvent(
                    EventType.QUORUM,
                    Severity.WARNING,
                    "cluster",
                    "a new cluster begins with " + from
                            + ": its nodes are expected back, its leases and their keys have ended",
                    Map.of("from", from));
        }
    }

    /** Confirms that a node has been lost for the notification delay, so that the loss causes an alert. */
    record ConfirmLoss(NodeId node) implements Command, OfNode {
        @Override
        public void write(WireWriter out) {
            out.u8(40).uuid(node.value());
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.alert(context, node));
        }
    }

    /** Confirms that a node has been stable for long enough and no longer flaps. */
    record ConfirmStable(NodeId node) implements Command, OfNode {
        @Override
        public void write(WireWriter out) {
            out.u8(41).uuid(node.value());
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.steady(context, node));
        }
    }

    /**
     * Records that the leader is monitoring the nodes.
     *
     * @param unmonitoredMillis duration of the preceding period without monitoring, as far as the leader knows; -1 if
     *     unknown
     */
    record RecordMonitoring(long unmonitoredMillis) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            out.u8(42).i64(unmonitoredMillis);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.recordMonitoring(context, unmonitoredMillis));
        }
    }

    /** Starts a maintenance window for a node, or for the whole cluster if {@code node} is empty. */
    record BeginMaintenance(Optional<NodeId> node, long forMillis, String reason) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(43)
                    .optional(node, (w, id) -> w.uuid(id.value()))
                    .i64(forMillis)
                    .text(reason);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.beginMaintenance(context, this));
        }
    }

    /** Ends the maintenance window of a node, or the maintenance of the whole cluster if {@code node} is empty. */
    record EndMaintenance(Optional<NodeId> node) implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(44).optional(node, (w, id) -> w.uuid(id.value()));
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.endMaintenance(context, node));
        }
    }

    /** Removes the expired maintenance windows. */
    record ExpireMaintenance() implements Command {
        @Override
        public void write(WireWriter out) {
            out.u8(45);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.applyFailureDecision(decisions -> decisions.expireMaintenance(context));
        }
    }

    /** Does nothing. Its outcome shows that the cluster can apply commands. */
    record Noop() implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            out.u8(46);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return CommandResult.done(context.index());
        }
    }

    /** Records the progress of a voter. */
    record RecordProgress(NodeId node, long incarnation, long applied) implements Command, OfNode {
        @Override
        public void write(WireWriter out) {
            out.u8(47).uuid(node.value()).i64(incarnation).i64(applied);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.recordProgress(node, new NodeProgress(incarnation, applied));
        }
    }

    /** Records the highest version of the {@link Protocol} that a node supports. */
    record SetProtocol(NodeId node, int version) implements Command, OfNode {
        @Override
        public void write(WireWriter out) {
            out.u8(48).uuid(node.value()).i32(version);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.setProtocol(node, version);
        }
    }

    /** Makes all future fencing tokens greater than {@code floor}. */
    record RaiseTokens(long floor) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            out.u8(50).i64(floor);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            context.keyValueState().startTokensAfter(floor);
            return CommandResult.done(context.index());
        }
    }

    /** Writes to the key-value store. */
    record Write(KvWrite write) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            KvCodec.write(out, write);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.keyValueState().apply(write, context.writeContext());
        }

        @Override
        public List<Long> renewedLeases() {
            List<Long> leases = new ArrayList<>();
            for (KvWrite each : write instanceof KvWrite.All all ? all.writes() : List.of(write)) {
                if (!(each instanceof KvWrite.Renew renew)) {
                    return List.of();
                }
                leases.add(renew.lease());
            }
            return leases;
        }

        @Override
        public int bytes() {
            return KvCodec.bytes(write);
        }
    }

    /**
     * Writes to the key-value store and, if that succeeds, publishes cluster events. This ensures that each change is
     * reported exactly once.
     */
    record WriteAndPublish(KvWrite write, List<ClusterEventDraft> events) implements Command, OfNoNode {
        /** Copies the events. */
        public WriteAndPublish {
            events = List.copyOf(events);
        }

        /** Returns a command that only publishes an event. Its write is a condition that always holds. */
        public static WriteAndPublish of(ClusterEventDraft event) {
            return new WriteAndPublish(new KvWrite.RequireRevision(KvKeys.OWN + "never-written", 0), List.of(event));
        }

        private static WriteAndPublish readFields(WireReader in) {
            return new WriteAndPublish(KvCodec.read(in.u8(), in), in.list(MAX_EVENTS, ClusterEventDraft::read));
        }

        @Override
        public void write(WireWriter out) {
            writeFields(out.u8(49));
        }

        private void writeFields(WireWriter out) {
            KvCodec.write(out, write);
            out.list(events, (w, notice) -> notice.write(w));
        }

        @Override
        public CommandResult apply(CommandContext context) {
            CommandResult result = context.keyValueState().apply(write, context.writeContext());
            if (result.isDone()) {
                events.forEach(notice -> notice.addTo(context, result.lease()));
            }
            return result;
        }

        @Override
        public int bytes() {
            return KvCodec.bytes(write);
        }
    }

    /**
     * Applies several independent writes in order. A write whose condition is not met does not affect the others. The
     * result does not say which writes were applied, so their authors must read the key-value store to find out.
     */
    record WriteEach(List<WriteAndPublish> writes) implements Command, OfNoNode {
        public static final int MAX_WRITES = 64;

        /** Copies the writes. */
        public WriteEach {
            writes = List.copyOf(writes);
        }

        @Override
        public void write(WireWriter out) {
            out.u8(52).list(writes, (w, each) -> each.writeFields(w));
        }

        @Override
        public CommandResult apply(CommandContext context) {
            writes.forEach(each -> each.apply(context));
            return CommandResult.done(context.keyValueState().totals().revision());
        }

        @Override
        public int bytes() {
            return writes.stream().mapToInt(Command::bytes).sum();
        }
    }

    /**
     * Expires a lease that was not renewed in time, unless it has been renewed meanwhile.
     *
     * @param renewals the number of renewals that the leader knew when it submitted this command
     */
    record ExpireLease(long lease, long renewals) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            out.u8(80).i64(lease).i64(renewals);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.keyValueState().expire(lease, renewals, context.writeContext());
        }
    }

    /**
     * Renews the lease of a key with a different duration, if the key has the given revision. The key gets a new
     * revision, so that a delayed earlier attempt cannot be applied afterward.
     */
    record ChangeLease(String key, long revision, long millis) implements Command, OfNoNode {
        @Override
        public void write(WireWriter out) {
            out.u8(51).text(key).i64(revision).i64(millis);
        }

        @Override
        public CommandResult apply(CommandContext context) {
            return context.keyValueState().changeLease(key, revision, millis, context.writeContext());
        }
    }
}
