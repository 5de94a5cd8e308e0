package io.arewealive.standalone.command.monitoring;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Group;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import jakarta.json.Json;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Commands for the receivers of alerts. */
@Command(name = "receivers", description = "Test alert receivers.", synopsisSubcommandLabel = "COMMAND")
public final class ReceiversGroup extends Group {

    private final Shell shell;

    public ReceiversGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    protected List<Object> commands() {
        return List.of(new TestCommand(shell));
    }

    @Command(name = "test", description = "Send a test message from this node to a receiver, and show the result.")
    private static final class TestCommand extends ServerCommand {
        /**
         * The minimum timeout for testing a receiver. It is long because sending an email involves several responses,
         * and the mail server may use up the time limit for each response.
         */
        private static final Duration MAX_DURATION = Duration.ofMinutes(2);

        @Parameters(paramLabel = "RECEIVER", description = "Name of the receiver, as in awa.receivers.NAME.")
        private String name = "";

        TestCommand(Shell shell) {
            super(shell);
        }

        @Override
        protected void check() {
            serverOptions().waitAtLeast(MAX_DURATION);
        }

        @Override
        protected int execute(Server server) {
            var command = Json.createObjectBuilder().add("action", "test").add("group", name);
            return HeartbeatAnswer.of(
                            server,
                            Json.createObjectBuilder().add("level", "receivers").add("command", command))
                    .show(shell(), printing());
        }
    }
}
