package io.arewealive.core.consensus.nodetable;

import io.arewealive.command.CommandId;
import io.arewealive.command.Refusal;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.nodetable.FormerIds.Reason;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeChange.Action;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The replicated node table. Deterministic: the same edits in the same order result in the same rows, versions and
 * hashes on every node. Called from the loop only.
 *
 * <p>The messages of refused edits are part of the replicated state, so all versions must create the same ones.
 */
public final class NodeTableState {

    /** Maximum number of rows. */
    public static final int MAX_NODES = 10_000;

    private final Map<NodeId, Node> byId = new TreeMap<>();
    private final Map<String, Node> byName = new TreeMap<>();
    private FormerIds formerIds = new FormerIds();
    private ChangeHash hash = ChangeHash.EMPTY;
    private ChangeList changes = ChangeList.after(0);
    private Optional<TableView> view = Optional.empty();

    /** The outcome of an edit. */
    public sealed interface Result {
        /**
         * The edit was applied.
         *
         * @param changes the resulting changes; empty if the table already had that content
         */
        record Done(List<NodeChange> changes) implements Result {}

        /** The edit was refused, and the table is unchanged. */
        record Refused(Refusal reason, String message) implements Result {}
    }

    /** The command that causes a change. */
    public record Cause(CommandId commandId, Instant time, String author) {}

    /** Returns an immutable view of the current table. */
    public TableView view() {
        TableView current = view.orElseGet(() -> new TableView(version(), hash, List.copyOf(byName.values()), changes));
        view = Optional.of(current);
        return current;
    }

    /** Returns the current version: the number of changes applied so far. */
    public long version() {
        return changes.last();
    }

    public Optional<Node> find(NodeId id) {
        return Optional.ofNullable(byId.get(id));
    }

    public Optional<Node> findByName(String name) {
        return Optional.ofNullable(byName.get(name));
    }

    /** Returns the reason why the node with this id is no longer admitted, or empty if the id is not retired. */
    public Optional<String> refusal(NodeId id) {
        return formerIds.retired(id).map(was -> switch (was.reason()) {
            case EXPELLED ->
                "node " + was.name() + " (id " + id
                        + ") was expelled: its row was deleted by force; let it in again with:" + " awa node add "
                        + was.name() + " HOST PORT, or start it with an empty data directory as a new node";
            case REPLACED ->
                "node " + was.name() + " (id " + id + ") was replaced by another one with --replace, and its id never"
                        + " returns; start it with an empty data directory and another name, as a new node";
        });
    }

    /** Returns the reserved id that the node uses instead of the one that it generated. */
    public Optional<NodeId> adopted(NodeId minted) {
        return formerIds.adopted(minted);
    }

    /**
     * Returns an error message if an edit would give a node an invalid name or host. Existing nodes may keep their
     * invalid names and hosts. This check runs before an edit is submitted, not when it is applied, because all
     * versions must get the same result when they apply it.
     */
    public Optional<String> objectionTo(TableEdit edit) {
        try {
            if (edit instanceof TableEdit.Add add) {
                Node.requireName(add.node().name());
                Node.requireHost(add.node().host());
            } else if (edit instanceof TableEdit.Update update) {
                update.edit().name().ifPresent(Node::requireName);
                update.edit().host().ifPresent(Node::requireHost);
            } else if (edit instanceof TableEdit.Announce announce) {
                Node node = announce.node();
                if (!byName.containsKey(node.name())) {
                    Node.requireName(node.name());
                }
                if (find(node.id())
                        .filter(old -> old.host().equals(node.host()))
                        .isEmpty()) {
                    Node.requireHost(node.host());
                }
            }
            return Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /**
     * Applies an edit.
     *
     * @param isAlive whether a node is alive according to the replicated failure decisions
     * @param keep how many changes to store
     */
    public Result apply(TableEdit edit, Cause cause, Predicate<NodeId> isAlive, int keep) {
        Result result = decide(edit, cause, isAlive);
        trim(keep);
        return result;
    }

    private void trim(int keep) {
        if (changes.last() - changes.floor() > keep) {
            changes = changes.withFloor(changes.last() - keep);
            view = Optional.empty();
        }
    }

    private Result decide(TableEdit edit, Cause cause, Predicate<NodeId> isAlive) {
        if (edit instanceof TableEdit.Add add) {
            return add(add.node(), cause);
        }
        if (edit instanceof TableEdit.Update update) {
            return update(update.id(), update.edit(), cause);
        }
        if (edit instanceof TableEdit.SetVoter setVoter) {
            return changeVoter(setVoter, cause, isAlive);
        }
        if (edit instanceof TableEdit.Delete delete) {
            return delete(delete.id(), delete.force(), cause, isAlive);
        }
        if (edit instanceof TableEdit.Announce announce) {
            return announce(announce, cause, isAlive);
        }
        throw new AssertionError("unhandled " + edit);
    }

    private Result add(Node node, Cause cause) {
        Node taken = byName.get(node.name());
        if (taken != null) {
            return refuse(
                    Refusal.NAME_TAKEN,
                    "name " + node.name() + " belongs to " + taken.address()
                            + " already; choose another name, or update it");
        }
        if (byId.size() >= MAX_NODES) {
            return refuse(Refusal.LIMIT, "the table holds " + MAX_NODES + " nodes already; delete some first");
        }
        return done(create(
                formerIds.readmit(node.name()).map(id -> withId(node, id)).orElse(node), cause));
    }

    /**
     * Returns the added row with the id of a readmitted node. The row is marked as claimed, so that no other node can
     * take it.
     */
    private static Node withId(Node added, NodeId id) {
        return new Node(
                id,
                added.name(),
                added.host(),
                added.port(),
                added.lifetime(),
                added.votes(),
                added.witness(),
                true,
                added.pinned());
    }

    private Result update(NodeId id, NodeEdit edit, Cause cause) {
        Node old = byId.get(id);
        if (old == null) {
            return noSuchNode(id);
        }
        String name = edit.name().orElse(old.name());
        Node taken = byName.get(name);
        if (taken != null && !taken.id().equals(id)) {
            return refuse(
                    Refusal.NAME_TAKEN,
                    "name " + name + " belongs to " + taken.address() + " already; choose another name");
        }
        var updated = new Node(
                id,
                name,
                edit.host().orElse(old.host()),
                edit.port().orElse(old.port()),
                old.lifetime(),
                old.votes(),
                old.witness(),
                old.claimed(),
                !edit.isEmpty());
        return updated.equals(old) ? new Result.Done(List.of()) : done(replace(updated, cause));
    }

    private Result changeVoter(TableEdit.SetVoter setVoter, Cause cause, Predicate<NodeId> isAlive) {
        Node old = byId.get(setVoter.id());
        if (old == null) {
            return noSuchNode(setVoter.id());
        }
        if (setVoter.isVoter() && old.witness() && old.votes().mayVote()) {
            return refuse(
                    Refusal.INVALID,
                    old.name()
                            + " is a witness: it gets its vote by itself wherever a full node is missing, and cannot be"
                            + " preferred to one");
        }
        if (!setVoter.isVoter() && byId.values().stream().noneMatch(other -> canDoWithout(old, other, isAlive))) {
            return refuse(
                    Refusal.INVALID,
                    "the vote of " + old.name() + " cannot be taken away: no other full node that may vote is online;"
                            + " start one, or let one vote first (awa member add)");
        }
        Node updated = old.withVotes(setVoter.isVoter() ? Votes.ADDED : Votes.REMOVED);
        return updated.equals(old) ? new Result.Done(List.of()) : done(replace(updated, cause));
    }

    private static boolean canDoWithout(Node gone, Node other, Predicate<NodeId> isAlive) {
        return !other.id().equals(gone.id()) && other.votes().mayVote() && !other.witness() && isAlive.test(other.id());
    }

    private Result delete(NodeId id, boolean force, Cause cause, Predicate<NodeId> isAlive) {
        Node old = byId.get(id);
        if (old == null) {
            return noSuchNode(id);
        }
        if (!force && isAlive.test(id)) {
            return refuse(
                    Refusal.NODE_IS_LIVE,
                    "node " + old.name() + " at " + old.address()
                            + " is alive; stop it first, or delete it with force");
        }
        if (isAlive.test(id)) {
            formerIds.retire(old, Reason.EXPELLED);
        }
        return done(remove(old, cause));
    }

    private Result announce(TableEdit.Announce announce, Cause cause, Predicate<NodeId> isAlive) {
        Node node = announce.node();
        Optional<String> refusal = refusal(node.id());
        if (refusal.isPresent()) {
            return refuse(Refusal.ID_RETIRED, refusal.get());
        }
        Node old = byId.get(node.id());
        if (old != null) {
            return updateFromAnnouncement(old, node, cause);
        }
        if (formerIds.adopted(node.id()).filter(byId::containsKey).isPresent()) {
            return new Result.Done(List.of());
        }
        Node taken = byName.get(node.name());
        return taken == null ? createIfPossible(node, cause) : resolveNameConflict(taken, announce, cause, isAlive);
    }

    private Result createIfPossible(Node node, Cause cause) {
        return byId.size() >= MAX_NODES
                ? refuse(Refusal.LIMIT, "the table holds " + MAX_NODES + " nodes already; delete some first")
                : done(create(node, cause));
    }

    /**
     * Handles a new node whose name is already in the table: the row may be reserved for it, replaceable, or in use by
     * another node.
     */
    private Result resolveNameConflict(
            Node taken, TableEdit.Announce announce, Cause cause, Predicate<NodeId> isAlive) {
        Node node = announce.node();
        boolean alive = isAlive.test(taken.id());
        if (!taken.claimed()) {
            formerIds.adopt(node.id(), taken.id());
            return updateFromAnnouncement(taken, node, cause);
        }
        if (alive || (taken.lifetime() == Lifetime.PERMANENT && !announce.replace())) {
            return refuse(
                    Refusal.NAME_TAKEN,
                    "name " + node.name() + " belongs to the node at " + taken.address() + " (id " + taken.id() + ", "
                            + (alive ? "online" : "not online") + "), so the one at " + node.address()
                            + " is not let in; "
                            + (alive
                                    ? "give it another name; a node that is not online any more can be replaced with"
                                            + " --replace (awa.node.replace=true)"
                                    : "start that one, or let this one take its place for good with --replace"
                                            + " (awa.node.replace=true), or give this one another name"));
        }
        if (taken.lifetime() == Lifetime.PERMANENT) {
            formerIds.retire(taken, Reason.REPLACED);
        }
        Node successor = taken.votes().isOperators() ? node.withVotes(taken.votes()) : node;
        return new Result.Done(List.of(remove(taken, cause), create(successor, cause)));
    }

    private Result updateFromAnnouncement(Node old, Node announced, Cause cause) {
        var updated = new Node(
                old.id(),
                old.pinned() ? old.name() : announced.name(),
                old.pinned() ? old.host() : announced.host(),
                old.pinned() ? old.port() : announced.port(),
                announced.lifetime(),
                old.votes().isOperators() ? old.votes() : announced.votes(),
                announced.witness(),
                true,
                old.pinned());
        if (updated.equals(old)) {
            return new Result.Done(List.of());
        }
        Node taken = byName.get(updated.name());
        if (taken != null && !taken.id().equals(old.id())) {
            return refuse(
                    Refusal.NAME_TAKEN,
                    "name " + updated.name() + " belongs to the node at " + taken.address() + "; the one at "
                            + announced.address() + " keeps its old name " + old.name());
        }
        return done(replace(updated, cause));
    }

    /**
     * Marks all nodes as absent: rows of permanent nodes are reserved for their servers, and those of ephemeral nodes
     * are deleted.
     */
    public void reserveAll(Cause cause, int keep) {
        for (Node node : List.copyOf(byId.values())) {
            if (node.lifetime() == Lifetime.EPHEMERAL) {
                remove(node, cause);
            } else if (node.claimed()) {
                replace(node.unclaimed(), cause);
            }
        }
        trim(keep);
    }

    private NodeChange create(Node node, Cause cause) {
        return append(Action.CREATE, node.id(), Optional.of(node), cause);
    }

    private NodeChange replace(Node node, Cause cause) {
        return append(Action.UPDATE, node.id(), Optional.of(node), cause);
    }

    private NodeChange remove(Node node, Cause cause) {
        return append(Action.DELETE, node.id(), Optional.empty(), cause);
    }

    private NodeChange append(Action action, NodeId id, Optional<Node> data, Cause cause) {
        NodeChange change = ChangeCodec.create(
                version() + 1, action, id, data, cause.commandId(), cause.time(), cause.author(), hash);
        Node old = byId.remove(id);
        if (old != null) {
            byName.remove(old.name());
        }
        data.ifPresent(node -> {
            byId.put(id, node);
            byName.put(node.name(), node);
        });
        changes = changes.plus(change);
        hash = change.hash();
        view = Optional.empty();
        return change;
    }

    /** Writes the whole state to a snapshot. */
    public void write(WireWriter out) {
        out.list(byId.values(), ChangeCodec::writeNode);
        formerIds.write(out);
        out.i64(changes.floor());
        ChangeCodec.writeHash(out, hash);
        changes.write(out);
    }

    /** Reads the whole state from a snapshot. */
    public static NodeTableState read(WireReader in) {
        var state = new NodeTableState();
        in.list(MAX_NODES, ChangeCodec::readNode).forEach(node -> {
            state.byId.put(node.id(), node);
            state.byName.put(node.name(), node);
        });
        state.formerIds = FormerIds.read(in);
        long floor = in.i64();
        state.hash = ChangeCodec.readHash(in);
        state.changes = ChangeList.read(floor, in);
        return state;
    }

    private static Result done(NodeChange change) {
        return new Result.Done(List.of(change));
    }

    private static Result refuse(Refusal reason, String message) {
        return new Result.Refused(reason, message);
    }

    private static Result noSuchNode(NodeId id) {
        return refuse(Refusal.NO_SUCH_NODE, "the table has no node with the id " + id + "; `awa node list` shows all");
    }
}
