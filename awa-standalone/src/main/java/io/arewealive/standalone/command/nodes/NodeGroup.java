package io.arewealive.standalone.command.nodes;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.internal.show.Words;
import io.arewealive.internal.text.TextTable;
import io.arewealive.jmx.Server;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeTable;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.RecordJson;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Commands to show and edit the node table. */
@Command(name = "node", description = "Show and edit the node table.", synopsisSubcommandLabel = "COMMAND")
public final class NodeGroup extends Group {

    private final Shell shell;

    public NodeGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(
                new ListCommand(shell),
                new ShowCommand(shell),
                new AddCommand(shell),
                new UpdateCommand(shell),
                new DeleteCommand(shell),
                new DismissCommand(shell));
    }

    @Command(name = "list", description = "List all nodes in the node table.")
    private static final class ListCommand extends ServerCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            NodeTable table = server.nodes();
            List<Node> nodes = table.list();
            if (printing().json()) {
                shell().print(JsonText.pretty(RecordJson.nodes(table.version(), nodes)));
            } else {
                shell().print(columns(nodes).lines(usesColors()));
            }
            return Exit.DONE;
        }
    }

    @Command(name = "show", description = "Show one entry of the node table.")
    private static final class ShowCommand extends ServerCommand {

        @Parameters(paramLabel = "NODE", description = "Name or id of the node.")
        private String node = "";

        ShowCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            Node found = find(server, node);
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.object(Node.COLUMNS, found)));
            } else {
                shell().print(columns(List.of(found)).lines(usesColors()));
            }
            return Exit.DONE;
        }
    }

    @Command(
            name = "add",
            description = "Add a node to the node table. The server with that name takes over the entry when it joins.")
    private static final class AddCommand extends WriteCommand {

        @Parameters(index = "0", paramLabel = "NAME", description = "Name of the node, unique in the table.")
        private String name = "";

        @Parameters(index = "1", paramLabel = "HOST", description = "Host that other nodes use to connect to the node.")
        private String host = "";

        @Parameters(index = "2", paramLabel = "PORT", description = "Port that other nodes use to connect to the node.")
        private int port;

        AddCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            require(() -> Node.requireName(name));
            require(() -> Node.requireHost(host));
            require(() -> Node.requirePort(port));
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return server.nodes().add(id, name, host, port, timeout);
        }
    }

    @Command(name = "update", description = "Change the name, host or port of a node.")
    private static final class UpdateCommand extends WriteCommand {

        @Parameters(paramLabel = "NODE", description = "Name or id of the node.")
        private String node = "";

        @Option(names = "--name", paramLabel = "N", description = "The new name.")
        private @Nullable String name;

        @Option(names = "--host", paramLabel = "H", description = "The new host.")
        private @Nullable String host;

        @Option(names = "--port", paramLabel = "P", description = "The new port.")
        private @Nullable Integer port;

        @Option(
                names = "--unpin",
                description =
                        "Remove the values that operators have overridden, so that the node's own settings apply again.")
        private boolean unpin;

        UpdateCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            require(this::change);
            if (change().isEmpty() != unpin) {
                throw usageError("specify what to change: --name, --host or --port, or only --unpin");
            }
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            var found = find(server, node);
            return unpin
                    ? server.nodes().unpin(id, found.id(), timeout)
                    : server.nodes().update(id, found.id(), change(), timeout);
        }

        private NodeEdit change() {
            NodeEdit named = name == null ? NodeEdit.none() : NodeEdit.none().withName(name);
            NodeEdit moved = host == null ? named : named.withHost(host);
            return port == null ? moved : moved.withPort(port);
        }
    }

    @Command(name = "delete", description = "Delete a node from the table.")
    private static final class DeleteCommand extends WriteCommand {

        @Parameters(paramLabel = "NODE", description = "Name or id of the node.")
        private String node = "";

        @Option(names = "--force", description = "Delete the node even if it is alive.")
        private boolean force;

        DeleteCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return server.nodes().delete(id, find(server, node).id(), force, timeout);
        }
    }

    private static Node find(Server server, String node) {
        return server.nodes()
                .find(node)
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED, "no node has the name or id \"" + node + "\"; list all with: awa node list"));
    }

    private static TextTable columns(List<Node> nodes) {
        var columns = new TextTable("Name", "Host", "Port", "Lifetime", "Votes", "Claimed", "Id");
        for (Node node : nodes) {
            columns.row(
                    node.name(),
                    node.host(),
                    Integer.toString(node.port()),
                    Words.of(node.lifetime()),
                    node.witness() ? "witness" : Words.of(node.votes()),
                    node.claimed() ? "yes" : "no",
                    node.id().toString());
        }
        return columns;
    }

    @Command(name = "dismiss", description = "Dismiss the current warnings about lost instances.")
    private static final class DismissCommand extends WriteCommand {
        DismissCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected Outcome edit(Server server, CommandId id, Duration timeout) {
            return server.dismissLostInstances(id, timeout);
        }

        @Override
        protected String numberName() {
            return "revision";
        }
    }
}
