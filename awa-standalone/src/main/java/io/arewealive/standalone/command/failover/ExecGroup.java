package io.arewealive.standalone.command.failover;

import io.arewealive.exec.Exec;
import io.arewealive.exec.ExecMode;
import io.arewealive.exec.Execution;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.ExecText;
import io.arewealive.standalone.text.JsonText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Shows and tests the commands that a node can run on behalf of other nodes. */
@Command(
        name = "exec",
        description = "List and test the programs that this node can run, and show which user runs them.",
        synopsisSubcommandLabel = "COMMAND")
public final class ExecGroup extends Group {

    private final Shell shell;

    public ExecGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new ListCommand(shell), new TestCommand(shell));
    }

    @Command(
            name = "list",
            description = "List the commands that other nodes can run on this node, and the most recent executions.")
    private static final class ListCommand extends ServerCommand {

        ListCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            Exec exec = server.exec();
            if (printing().json()) {
                shell().print(JsonText.pretty(ExecText.json(exec)));
            } else {
                shell().print(ExecText.lines(exec, usesColors()));
            }
            return Exit.DONE;
        }
    }

    @Command(
            name = "test",
            description = "Run a command on this node now, and show the result.",
            footer = {"", "Exit codes: 0 if the command exited with 0; 1 if it did not, or is not allowed to run."})
    private static final class TestCommand extends ServerCommand {

        @Parameters(paramLabel = "ID", description = "Id of the command, as shown by awa exec list.")
        private String id = "";

        TestCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected int execute(Server server) {
            Exec exec = server.exec();
            if (exec.mode() == ExecMode.NONE) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "this node does not run remote commands; set awa.exec.mode=named in its configuration and restart it");
            }
            Execution execution = run(exec);
            if (printing().json()) {
                shell().print(JsonText.pretty(JsonText.object(Execution.COLUMNS, execution)));
            } else {
                shell().print(ExecText.lines(execution));
            }
            return execution.isDone() ? Exit.DONE : Exit.FAILED;
        }

        private Execution run(Exec exec) {
            if (exec.commands().stream().noneMatch(command -> command.id().equals(id))) {
                throw new CommandFailed(
                        Exit.FAILED,
                        "this node has no command \"" + id + "\"; list its commands with awa exec list, or define"
                                + " this one with awa.exec.commands." + id + ".argv in its configuration");
            }
            return exec.run(id);
        }
    }
}
