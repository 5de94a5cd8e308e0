package io.arewealive.standalone.command.nodes;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.jmx.Server;
import io.arewealive.log.Log;
import io.arewealive.log.LogMember;
import io.arewealive.log.LogStatus;
import io.arewealive.node.NodeId;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.WriteCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.LogText;
import jakarta.json.Json;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for the voters of the replicated log. */
@Command(
        name = "member",
        description = "Show, add and remove voters of the replicated log.",
        synopsisSubcommandLabel = "COMMAND")
public final class MemberGroup extends Group {

    private final Shell shell;

    public MemberGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ListCommand(shell), new AddCommand(shell), new RemoveCommand(shell));
    }

    @Command(name = "list", description = "List the nodes with their role, voting eligibility and log position.")
    private static final class ListCommand extends ServerCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            LogStatus status = server.log().status();
            if (printing().json()) {
                shell().print(JsonText.pretty(LogText.members(status)));
            } else {
                shell().print(LogText.table(status).lines(usesColors()));
                LogText.note(status).ifPresent(shell()::say);
            }
            return Exit.DONE;
        }
    }

    @Command(
            name = "add",
            description = "Make a node a preferred voter, and wait until it has become a voter.",
            footer = {
                "",
                "The node remains a preferred voter until you run awa member remove. Its awa.node.votes"
                        + " setting no longer applies."
            })
    private static final class AddCommand extends VoterCommand {

        AddCommand(Shell shell) {
            super(shell);
        }

        @Override
        Outcome changePreference(Log log, CommandId id, NodeId node, Duration timeout) {
            return log.addVoter(id, node, timeout);
        }
    }

    @Command(
            name = "remove",
            description = "Remove a node from the voters, and wait for the change to complete. The node continues as"
                    + " an observer.",
            footer = {
                "",
                "The removal persists across restarts, until the node is added again. A leader"
                        + " transfers its leadership first."
            })
    private static final class RemoveCommand extends VoterCommand {

        RemoveCommand(Shell shell) {
            super(shell);
        }

        @Override
        Outcome changePreference(Log log, CommandId id, NodeId node, Duration timeout) {
            return log.removeVoter(id, node, timeout);
        }

        @Override
        void explain(String node, LogStatus status) {
            shell().say("awa: " + node
                    + " stays in the cluster as an observer; to remove it from the cluster, stop it and run: awa node"
                    + " delete " + node);
            if (status.voters().size() == 1 && status.members().size() > 2) {
                shell().say("awa: only " + status.voters().get(0)
                        + " votes now, because the number of voters must be odd; losing that node would block all"
                        + " writes."
                        + " To undo this, run: awa member add " + node);
            }
        }
    }

    /** Base of the commands that change the voting preference of a node. */
    private abstract static class VoterCommand extends WriteCommand {

        @Parameters(paramLabel = "NODE", description = "Name or id of the node.")
        private String node = "";

        VoterCommand(Shell shell) {
            super(shell);
        }

        abstract Outcome changePreference(Log log, CommandId id, NodeId node, Duration timeout);

        @Override
        protected final Outcome edit(Server server, CommandId id, Duration timeout) {
            LogMember member = server.log()
                    .status()
                    .find(node)
                    .orElseThrow(() -> new CommandFailed(
                            Exit.FAILED,
                            "no node has the name or id \"" + node + "\"; list all with: awa member" + " list"));
            return changePreference(server.log(), id, member.id(), timeout);
        }

        @Override
        protected final void done(Server server, Outcome.Done done) {
            LogStatus status = server.log().status();
            shell().print("the voters are " + String.join(", ", status.voters()));
            explain(node, status);
        }

        /** Prints notes about consequences that the operator may not have intended. Does nothing by default. */
        void explain(String changed, LogStatus status) {}

        @Override
        protected final JsonObject json(Server server, Outcome outcome) {
            return Json.createObjectBuilder(super.json(server, outcome))
                    .add("voters", LogText.names(voters(server)))
                    .build();
        }

        private static List<String> voters(Server server) {
            return server.log().status().voters();
        }
    }
}
