package io.arewealive.standalone;

import io.arewealive.jmx.Server;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;

/** Manages the TLS keys of a running cluster. */
@Command(name = "keys", description = "Manage the TLS keys of the cluster.", synopsisSubcommandLabel = "COMMAND")
final class KeysGroup extends Group {

    private final Shell shell;

    KeysGroup(Shell shell) {
        this.shell = shell;
    }

    @Override
    List<Object> commands() {
        return List.of(new RenewCommand(shell));
    }

    @Command(
            name = "renew",
            description = "Replace the keys on all nodes, without interruption.",
            footer = {"", "All nodes must be online. If it is interrupted, the cluster continues to work; run it again."
            })
    private static final class RenewCommand extends ServerCommand {

        RenewCommand(Shell shell) {
            super(shell);
        }

        @Override
        void check() {
            serverOptions().waitAtLeast(Duration.ofMinutes(3));
        }

        @Override
        int execute(Server server) {
            return HeartbeatAnswer.of(server, "{\"level\":\"keys\",\"command\":{\"action\":\"renew\"}}")
                    .show(shell(), printing());
        }
    }
}
