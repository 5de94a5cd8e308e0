package io.arewealive.jmx;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.open.Row;
import io.arewealive.jmx.shape.ChangesSinceShape;
import io.arewealive.jmx.shape.OutcomeShape;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.management.openmbean.CompositeData;

/** Accesses the node table through the NodeTable MBean of a server. */
record RemoteNodeTable(Link link, String author) implements NodeTable {

    static final String TYPE = "NodeTable";

    @Override
    public CommandId newCommandId() {
        return link.newCommandId();
    }

    @Override
    public long version() {
        return attribute("Version").number("version");
    }

    @Override
    public ChangeHash hash() {
        return ChangeHash.parse(attribute("Hash").text("hash"));
    }

    @Override
    public List<Node> list() {
        return attribute("Nodes").rows("nodes", Node.COLUMNS);
    }

    @Override
    public Optional<Node> find(String nameOrId) {
        return list().stream()
                .filter(node ->
                        node.name().equals(nameOrId) || node.id().toString().equals(nameOrId))
                .findFirst();
    }

    @Override
    public ChangesSince changesSince(long version, int limit) {
        return ChangesSinceShape.read(row(link.invoke(TYPE, "changesSince", Duration.ZERO, version, limit)));
    }

    @Override
    public Outcome add(CommandId commandId, String name, String host, int port, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "add", commandId, timeout, name, host, port);
    }

    @Override
    public Outcome update(CommandId commandId, NodeId id, NodeEdit edit, Duration timeout) {
        return RemoteCommand.run(
                link,
                author,
                TYPE,
                "update",
                commandId,
                timeout,
                id.toString(),
                edit.name().orElse(""),
                edit.host().orElse(""),
                edit.port().orElse(0));
    }

    @Override
    public Outcome unpin(CommandId commandId, NodeId id, Duration timeout) {
        return RemoteCommand.run(link, author, TYPE, "unpin", commandId, timeout, id.toString());
    }

    @Override
    public Outcome delete(CommandId commandId, NodeId id, boolean force, Duration timeout) {
        return RemoteCommand.run(
                link, author, TYPE, "delete", commandId, timeout, id.toString(), force ? id.toString() : "");
    }

    @Override
    public Outcome outcomeOf(CommandId commandId) {
        return OutcomeShape.read(row(link.invoke(TYPE, "fateOf", Duration.ZERO, commandId.toString())));
    }

    private Row attribute(String name) {
        return Row.ofAttributes(link.attributes(TYPE, List.of(name)));
    }

    private static Row row(Object answer) {
        return Row.of((CompositeData) answer);
    }
}
