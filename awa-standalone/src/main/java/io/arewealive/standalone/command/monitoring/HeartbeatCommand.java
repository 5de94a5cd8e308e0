package io.arewealive.standalone.command.monitoring;

import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import jakarta.json.Json;
import picocli.CommandLine.Command;

/** Prints the current reports of all hosts, and the state of the monitored services and instances. */
@Command(
        name = "heartbeat",
        description = "Print the current reports of all hosts, and the state of services and instances, as JSON.")
final class HeartbeatCommand extends ServerCommand {

    HeartbeatCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected int execute(Server server) {
        var answer = HeartbeatAnswer.of(
                server,
                Json.createObjectBuilder()
                        .add("level", "instances")
                        .add(
                                "command",
                                Json.createObjectBuilder()
                                        .add("action", "heartbeat")
                                        .add("group", "all")
                                        .add("type", "all")));
        if (!answer.isDone()) {
            return answer.show(shell(), printing());
        }
        shell().print(JsonText.pretty(answer.response()));
        return Exit.DONE;
    }
}
