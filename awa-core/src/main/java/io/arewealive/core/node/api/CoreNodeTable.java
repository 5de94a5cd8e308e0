package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.nodetable.TableView;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import io.arewealive.node.Votes;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Implements the node table of the public API. Reads the published snapshot, and submits edits to the loop. */
final class CoreNodeTable implements NodeTable {

    static final int MAX_CHANGES = 100_000;

    private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

    private final SnapshotHolder snapshots;
    private final CommandSubmitter commands;

    CoreNodeTable(SnapshotHolder snapshots, CommandSubmitter commands) {
        this.snapshots = snapshots;
        this.commands = commands;
    }

    @Override
    public CommandId newCommandId() {
        return commands.newCommandId();
    }

    private TableView table() {
        return snapshots.latest().table();
    }

    @Override
    public long version() {
        return table().version();
    }

    @Override
    public ChangeHash hash() {
        return table().hash();
    }

    @Override
    public List<Node> list() {
        return table().nodes();
    }

    @Override
    public Optional<Node> find(String nameOrId) {
        return table().find(nameOrId);
    }

    @Override
    public ChangesSince changesSince(long version, int limit) {
        if (version < 0) {
            throw new IllegalArgumentException("version " + version + " must not be negative; 0 requests all changes");
        }
        if (limit < 1 || limit > MAX_CHANGES) {
            throw new IllegalArgumentException("limit " + limit + " must lie between 1 and " + MAX_CHANGES);
        }
        return table().since(version, limit);
    }

    @Override
    public Outcome add(CommandId commandId, String name, String host, int port, Duration timeout) {
        Node.requireName(name);
        Node.requireHost(host);
        var node = new Node(NodeId.random(), name, host, port, Lifetime.PERMANENT, Votes.AUTO, false, false, false);
        return edit(commandId, new TableEdit.Add(node), timeout);
    }

    @Override
    public Outcome update(CommandId commandId, NodeId id, NodeEdit edit, Duration timeout) {
        if (edit.isEmpty()) {
            throw new IllegalArgumentException(
                    "the edit of node " + id + " changes nothing; give a name, host or port");
        }
        edit.name().ifPresent(Node::requireName);
        edit.host().ifPresent(Node::requireHost);
        return edit(commandId, new TableEdit.Update(id, edit), timeout);
    }

    @Override
    public Outcome unpin(CommandId commandId, NodeId id, Duration timeout) {
        return edit(commandId, new TableEdit.Update(id, NodeEdit.none()), timeout);
    }

    @Override
    public Outcome delete(CommandId commandId, NodeId id, boolean force, Duration timeout) {
        return edit(commandId, new TableEdit.Delete(id, force), timeout);
    }

    private Outcome edit(CommandId commandId, TableEdit edit, Duration timeout) {
        return commands.submit(commandId, new Command.Edit(edit), timeout);
    }

    @Override
    public Outcome outcomeOf(CommandId commandId) {
        return commands.calls()
                .ask(
                        Outcome.class,
                        QUERY_TIMEOUT,
                        token -> new Input.QueryOutcome(token, commandId),
                        noReply -> new Outcome.Unknown(commandId, noReply.message()));
    }
}
