package io.arewealive.jmx.bean;

import io.arewealive.Cluster;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Refused;
import io.arewealive.command.Refusal;
import io.arewealive.jmx.open.Arguments;
import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.OpenBean;
import io.arewealive.jmx.open.Operation;
import io.arewealive.jmx.open.Operation.Impact;
import io.arewealive.jmx.open.Parameter;
import io.arewealive.jmx.shape.ChangesSinceShape;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.NodeTable;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The MBean for the versioned node table. */
final class NodeTableBean {

    private static final int DEFAULT_CHANGES = 100;
    private static final String NODE = "node";
    private static final String CONFIRM = "confirm";

    private final Cluster cluster;
    private final NodeTable table;

    private NodeTableBean(Cluster cluster) {
        this.cluster = cluster;
        this.table = cluster.nodes();
    }

    static OpenBean<TableSnapshot> of(Cluster cluster) {
        var bean = new NodeTableBean(cluster);
        NodeTable table = bean.table;
        return OpenBean.<TableSnapshot>describe(
                        "The versioned node table, replicated to all nodes. The attributes show the copy on this node.",
                        new TableViews(table))
                .attribute(Field.number(
                        "version",
                        "changes",
                        "Version of the table: the number of changes applied to it.",
                        TableSnapshot::version))
                .attribute(Field.text(
                        "hash",
                        "Hash of the change list; equal versions and hashes mean equal tables.",
                        view -> view.hash().toString()))
                .attribute(Field.madeRows(
                        "nodes",
                        "All nodes, by name.",
                        Shapes.NODE,
                        view -> view.rows().get()))
                .operations(bean.add())
                .operations(bean.update())
                .operations(bean.unpin())
                .operations(bean.delete())
                .operation(bean.changesSince())
                .operation(CommandIds.newCommandIdOperation(table))
                .operation(CommandOutcomes.operation(table))
                .build();
    }

    private List<Operation> add() {
        return WriteOperations.operations(
                cluster,
                "add",
                "Adds a permanent entry manually. The node with that name takes over the entry when it joins.",
                List.of(
                        Parameter.text(
                                "name", "Name of the new node: 1 to 64 letters, digits, dots, underscores or hyphens."),
                        Parameter.text("host", "Host name or address at which other nodes reach the node."),
                        Parameter.integer(
                                "port", "TCP port", "TCP port at which other nodes reach the node, 1 to" + " 65535.")),
                List.of(),
                (signed, arguments) -> signed.nodes()
                        .add(
                                CommandIds.readOptional(arguments, table),
                                Node.requireName(arguments.text("name")),
                                Node.requireHost(arguments.text("host")),
                                Node.requirePort(arguments.integer("port")),
                                Timeouts.LOG.read(arguments)));
    }

    private List<Operation> update() {
        return WriteOperations.operations(
                cluster,
                "update",
                "Updates the entry of one node; empty arguments leave a value unchanged.",
                List.of(
                        nodeParameter(),
                        Parameter.text("name", "The new name; empty to keep the current name."),
                        Parameter.text("host", "The new host; empty to keep the current host."),
                        Parameter.integer("port", "TCP port", "The new port; 0 to keep the current port.")),
                List.of(),
                (signed, arguments) -> {
                    var edit = readEdit(arguments);
                    return onNode(
                            arguments,
                            id -> signed.nodes()
                                    .update(
                                            CommandIds.readOptional(arguments, table),
                                            id,
                                            edit,
                                            Timeouts.LOG.read(arguments)));
                });
    }

    private List<Operation> unpin() {
        return WriteOperations.operations(
                cluster,
                "unpin",
                "Removes the name and address that an operator has set, so that the name and address"
                        + " reported by the node apply again.",
                List.of(nodeParameter()),
                List.of(),
                (signed, arguments) -> onNode(
                        arguments,
                        id -> signed.nodes()
                                .unpin(CommandIds.readOptional(arguments, table), id, Timeouts.LOG.read(arguments))));
    }

    private List<Operation> delete() {
        return WriteOperations.operations(
                cluster,
                "delete",
                "Deletes a node from the table. To delete a node that is alive, use the overload with"
                        + " the confirmation parameter.",
                List.of(nodeParameter()),
                List.of(Parameter.text(
                        CONFIRM,
                        "Repeat the name or id to delete the node even if it is alive, which expels it"
                                + " from the cluster. If empty, a node that is alive is not deleted.")),
                (signed, arguments) -> {
                    boolean force = readConfirmation(arguments);
                    return onNode(
                            arguments,
                            id -> signed.nodes()
                                    .delete(
                                            CommandIds.readOptional(arguments, table),
                                            id,
                                            force,
                                            Timeouts.LOG.read(arguments)));
                });
    }

    private Operation changesSince() {
        return new Operation(
                "changesSince",
                "Returns the changes after a version, or the complete table if those changes are no"
                        + " longer stored.",
                Impact.READS,
                ChangesSinceShape.SHAPE.type(),
                List.of(
                        Parameter.number("version", "changes", "Returns changes after this version; 0 for all."),
                        ListLimits.parameter(DEFAULT_CHANGES, 100_000)),
                arguments -> ChangesSinceShape.SHAPE.row(table.changesSince(
                        ListLimits.notNegative(arguments, "version"),
                        ListLimits.read(arguments, DEFAULT_CHANGES, 100_000))));
    }

    private static Parameter nodeParameter() {
        return Parameter.text(NODE, "Name or id of the node.");
    }

    private Outcome onNode(Arguments arguments, Function<NodeId, Outcome> edit) {
        var nameOrId = arguments.text(NODE);
        return table.find(nameOrId)
                .map(Node::id)
                .or(() -> parse(nameOrId))
                .map(edit)
                .orElseGet(() -> new Refused(
                        CommandIds.readOptional(arguments, table),
                        Refusal.NO_SUCH_NODE,
                        "no node has the name or id \"" + nameOrId + "\"; see the attribute Nodes"));
    }

    /**
     * Parses a node id; empty if the text is not an id. This method lets a caller submit a command for a node that is
     * not in the node table. For example, a caller may retry a deletion that has already been applied, and must then
     * receive the outcome of the first attempt.
     */
    private static Optional<NodeId> parse(String id) {
        try {
            return Optional.of(NodeId.parse(id));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private static boolean readConfirmation(Arguments arguments) {
        var confirm = arguments.has(CONFIRM) ? arguments.text(CONFIRM) : "";
        var which = arguments.text(NODE);
        if (!confirm.isEmpty() && !confirm.equals(which)) {
            throw new IllegalArgumentException(CONFIRM + " \"" + confirm + "\" is not \"" + which
                    + "\"; repeat that name or id to delete a node that is alive, or leave the argument empty");
        }
        return !confirm.isEmpty();
    }

    private static NodeEdit readEdit(Arguments arguments) {
        var edit = NodeEdit.none();
        var name = ConsoleDefaults.optionalText(arguments, "name");
        var host = ConsoleDefaults.optionalText(arguments, "host");
        int port = arguments.integer("port");
        edit = name.isEmpty() ? edit : edit.withName(name);
        edit = host.isEmpty() ? edit : edit.withHost(host);
        edit = port == 0 ? edit : edit.withPort(port);
        if (edit.isEmpty()) {
            throw new IllegalArgumentException("update: give a new name, host or port");
        }
        return edit;
    }
}
