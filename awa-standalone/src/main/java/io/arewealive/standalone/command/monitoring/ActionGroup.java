package io.arewealive.standalone.command.monitoring;

import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.internal.text.SectionTable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Section;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for unfinished actions on services and instances. */
@Command(
        name = "action",
        description = "Show and manage unfinished actions on services and instances.",
        synopsisSubcommandLabel = "COMMAND")
public final class ActionGroup extends Group {

    private final Shell shell;

    public ActionGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(
                new ListCommand(shell),
                ChangeCommand.line(shell, "cancel", "Remove an action, and all actions that wait for it."),
                ChangeCommand.line(shell, "retry", "Retry a failed action."),
                ChangeCommand.line(shell, "forget", "Remove an action, and let the actions that wait for it proceed."),
                new ClearCommand(shell));
    }

    @Command(name = "list", description = "List unfinished actions, what they wait for, and why they failed.")
    private static final class ListCommand extends StatusQueryCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int show(ClusterStatus status, Optional<Server> server) {
            List<ActionStatus> all = status.sections().of(Section.ACTIONS);
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.list("actions", ActionStatus.COLUMNS, all)));
            } else {
                shell().print(SectionTable.lines(Section.ACTIONS, all, usesColors()));
            }
            return Exit.DONE;
        }
    }

    /** A command for a single action. */
    @Command
    private static final class ChangeCommand extends ServerCommand {

        private final String word;

        @Parameters(paramLabel = "ID", description = "Number of the action, as shown by awa action list.")
        private long id;

        private ChangeCommand(Shell shell, String word) {
            super(shell);
            this.word = word;
        }

        static CommandLine line(Shell shell, String word, String description) {
            var line = new CommandLine(new ChangeCommand(shell, word));
            line.getCommandSpec().name(word).usageMessage().description(description);
            return line;
        }

        @Override
        protected int execute(Server server) {
            return HeartbeatAnswer.of(server, command(word, Long.toString(id))).show(shell(), printing());
        }
    }

    @Command(name = "clear", description = "Remove all actions that are not in progress.")
    private static final class ClearCommand extends ServerCommand {

        ClearCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            return HeartbeatAnswer.of(server, command("clear", "all")).show(shell(), printing());
        }
    }

    private static JsonObjectBuilder command(String action, String group) {
        return Json.createObjectBuilder()
                .add("level", "actions")
                .add("command", Json.createObjectBuilder().add("action", action).add("group", group));
    }
}
