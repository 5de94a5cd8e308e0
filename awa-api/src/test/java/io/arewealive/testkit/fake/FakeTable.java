package io.arewealive.testkit.fake;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.command.Refusal;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeChange.Action;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node table in memory that behaves like a cluster with one node. */
public final class FakeTable implements NodeTable {

    private final FakeAwa awa;
    private final Map<NodeId, Node> rows = new LinkedHashMap<>();
    private final List<NodeChange> changes = new ArrayList<>();
    private long floor;

    FakeTable(FakeAwa awa) {
        this.awa = awa;
    }

    public synchronized void compactTo(long newFloor) {
        floor = newFloor;
    }

    public synchronized void put(Node node) {
        rows.put(node.id(), node);
        change(newCommandId(), Action.CREATE, node.id(), Optional.of(node));
    }

    @Override
    public CommandId newCommandId() {
        return CommandId.madeAt(1);
    }

    @Override
    public synchronized long version() {
        return changes.size();
    }

    @Override
    public synchronized ChangeHash hash() {
        return changes.isEmpty()
                ? ChangeHash.EMPTY
                : changes.get(changes.size() - 1).hash();
    }

    @Override
    public synchronized List<Node> list() {
        return rows.values().stream().sorted(Comparator.comparing(Node::name)).toList();
    }

    @Override
    public Optional<Node> find(String nameOrId) {
        return list().stream()
                .filter(node ->
                        node.name().equals(nameOrId) || node.id().toString().equals(nameOrId))
                .findFirst();
    }

    @Override
    public synchronized ChangesSince changesSince(long version, int limit) {
        if (version < floor) {
            return new ChangesSince.Snapshot(version(), floor, hash(), list());
        }
        return new ChangesSince.Changes(
                version(), changes.stream().skip(version).limit(limit).toList());
    }

    @Override
    public Outcome add(CommandId commandId, String name, String host, int port, Duration timeout) {
        if (find(name).isPresent()) {
            return new Refused(commandId, Refusal.NAME_TAKEN, "a row named " + name + " exists; choose another name");
        }
        var id = NodeId.random();
        return apply(
                commandId,
                Action.CREATE,
                new Node(id, name, host, port, Lifetime.PERMANENT, Votes.AUTO, false, false, true));
    }

    @Override
    public Outcome update(CommandId commandId, NodeId id, NodeEdit edit, Duration timeout) {
        return find(id.toString())
                .map(old -> apply(
                        commandId,
                        Action.UPDATE,
                        new Node(
                                id,
                                edit.name().orElse(old.name()),
                                edit.host().orElse(old.host()),
                                edit.port().orElse(old.port()),
                                old.lifetime(),
                                old.votes(),
                                old.witness(),
                                old.claimed(),
                                true)))
                .orElseGet(() -> new Refused(commandId, Refusal.NO_SUCH_NODE, "no row has the id " + id));
    }

    @Override
    public Outcome unpin(CommandId commandId, NodeId id, Duration timeout) {
        return find(id.toString())
                .map(row -> apply(commandId, Action.UPDATE, row))
                .orElseGet(() -> new Refused(commandId, Refusal.NO_SUCH_NODE, "no row has the id " + id));
    }

    @Override
    public Outcome delete(CommandId commandId, NodeId id, boolean force, Duration timeout) {
        if (outcomeOf(commandId) instanceof Done done) {
            return new Done(commandId, done.number(), true, 2);
        }
        var row = find(id.toString());
        if (row.isEmpty()) {
            return new Refused(commandId, Refusal.NO_SUCH_NODE, "no row has the id " + id);
        }
        if (row.get().claimed() && !force) {
            return new Refused(commandId, Refusal.NODE_IS_LIVE, row.get().name() + " is online; use force");
        }
        return apply(commandId, Action.DELETE, row.get());
    }

    @Override
    public synchronized Outcome outcomeOf(CommandId commandId) {
        return changes.stream()
                .filter(change -> change.commandId().equals(commandId))
                .findFirst()
                .<Outcome>map(change -> new Done(commandId, change.version(), false, 2))
                .orElseGet(() -> new Outcome.Unknown(commandId, "never heard of it"));
    }

    private Outcome apply(CommandId commandId, Action action, Node row) {
        long version;
        synchronized (this) {
            if (action == Action.DELETE) {
                rows.remove(row.id());
                change(commandId, action, row.id(), Optional.empty());
            } else {
                rows.put(row.id(), row);
                change(commandId, action, row.id(), Optional.of(row));
            }
            version = version();
        }
        awa.tableChanged(row.name());
        return new Done(commandId, version, false, 2);
    }

    private void change(CommandId commandId, Action action, NodeId id, Optional<Node> data) {
        long version = changes.size() + 1L;
        changes.add(new NodeChange(
                version,
                action,
                id,
                data,
                commandId,
                FakeAwa.NOON.plusSeconds(version),
                awa.author(),
                0xCAFE_0000 + (int) version,
                hash(),
                new ChangeHash(version, ~version)));
    }
}
