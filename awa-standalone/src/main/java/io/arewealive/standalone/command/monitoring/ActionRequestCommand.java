package io.arewealive.standalone.command.monitoring;

import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.heartbeat.ActionStatus;
import io.arewealive.heartbeat.ActionStatus.ActionState;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.cli.Times;
import io.arewealive.standalone.client.HeartbeatAnswer;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.status.Section;
import jakarta.json.Json;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs an action on services or instances, and waits for its completion. */
@Command(
        footer = {
            "",
            "Exit codes: 0 if the action is done, or is deferred until its instance is running; 1 if it"
                    + " failed or was rejected; 124 if it has not finished yet."
        })
final class ActionRequestCommand extends ServerCommand {

    private static final long POLL_MILLIS = 200;
    private static final int MAX_EVENTS = 1_000;
    private static final Duration DEFAULT_WAIT = Duration.ofMinutes(5);

    private final String level;
    private final String action;

    @Parameters(
            index = "0",
            paramLabel = "GROUP",
            description =
                    "The target: a name, a service cluster, a host, local (the host of the queried node), or all.")
    private String group = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "TYPE",
            defaultValue = "all",
            description = "Select only targets of this kind or mode (default: all).")
    private String type = "all";

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = Times.class,
            description = "How long to wait for completion, for example 90s, or 0s to return immediately (default:"
                    + " 5m, or 0s if the instance must start first).")
    private @Nullable Duration wait;

    @Option(names = "--retries", paramLabel = "N", description = "Number of retries after a failure (default: 0).")
    private int retries;

    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description =
                    "Do not start the action once this much time has passed, for example 30m or 2h (default: no limit).")
    private @Nullable String expires;

    @Option(
            names = "--idempotent",
            description = "Declare that the action can safely run twice, so that it is repeated if the node that runs"
                    + " it is lost.")
    private boolean idempotent;

    private final ReplicationOptions replicationOptions = new ReplicationOptions();

    /** The options of the actions that can lose replicated data. */
    private static final class ReplicationOptions {

        @Option(
                names = "--skip-replication-check",
                description = "Switch even if the new primary is not known to be replicating, or start a failed Redis"
                        + " primary even if it has a running replica. This can lose data.")
        private boolean skipsReplicationCheck;
    }

    private ActionRequestCommand(Shell shell, String level, String action) {
        super(shell);
        this.level = level;
        this.action = action;
    }

    /** Creates the command for an action. */
    static CommandLine line(Shell shell, String level, String action, String description) {
        var command = new ActionRequestCommand(shell, level, action);
        var line = new CommandLine(command);
        if (command.changesPrimary() || command.startsService()) {
            line.addMixin("replication", command.replicationOptions);
        }
        line.getCommandSpec().name(action).usageMessage().description(description);
        return line;
    }

    private boolean changesPrimary() {
        return action.equals("switch") || action.equals("rolling_restart");
    }

    private boolean startsService() {
        return level.equals("services") && (action.equals("start") || action.equals("restart"));
    }

    @Override
    protected int execute(Server server) throws InterruptedException {
        JsonObjectBuilder command = Json.createObjectBuilder()
                .add("action", action)
                .add("group", group)
                .add("type", type)
                .add("retries", retries)
                .add("idempotent", idempotent);
        Optional.ofNullable(expires).ifPresent(time -> command.add("expires", time));
        if (replicationOptions.skipsReplicationCheck) {
            command.add("skip_replication_check", true);
        }
        long lastEvent = changesPrimary() ? server.events().last(EventStream.CLUSTER) : 0;
        var answer = HeartbeatAnswer.of(
                server, Json.createObjectBuilder().add("level", level).add("command", command));
        if (!answer.isDone()) {
            return answer.show(shell(), printing());
        }
        boolean isDelayed = answer.code().equals(StateCode.DELAYED.code());
        Duration timeout = wait == null ? (isDelayed ? Duration.ZERO : DEFAULT_WAIT) : wait;
        boolean waits = !timeout.isZero();
        int exit = waits ? follow(server, answer.ids(), timeout) : Exit.DONE;
        if (changesPrimary()) {
            showCaveats(server, answer.ids(), lastEvent);
        }
        if (printing().json()) {
            answer.show(shell(), printing());
        } else if (answer.ids().isEmpty() || !waits) {
            shell().print(answer.message()
                    + (answer.ids().isEmpty() ? "" : "; follow its progress with: awa" + " action list"));
        }
        return exit;
    }

    private void showCaveats(Server server, Set<Long> ids, long lastEvent) {
        Set<String> own = ids.stream().map(String::valueOf).collect(Collectors.toSet());
        for (Event event : server.events().since(EventStream.CLUSTER, lastEvent, MAX_EVENTS)) {
            String caveat = event.details().get(ActionEvents.CAVEAT);
            if (caveat != null && own.contains(event.details().get("id"))) {
                shell().say("warning: " + caveat);
            }
        }
    }

    /**
     * Waits until the actions have finished, and returns the exit code. An action counts as finished when it disappears
     * from the status.
     */
    private int follow(Server server, Set<Long> ids, Duration timeout) throws InterruptedException {
        Set<Long> open = new TreeSet<>(ids);
        long end = System.nanoTime() + timeout.toNanos();
        while (!open.isEmpty()) {
            List<ActionStatus> there = server.status().sections().of(Section.ACTIONS);
            List<ActionStatus> mine =
                    there.stream().filter(each -> ids.contains(each.id())).toList();
            List<ActionStatus> wrong = mine.stream()
                    .filter(each -> each.state() == ActionState.FAILED || each.state() == ActionState.UNKNOWN)
                    .toList();
            if (!wrong.isEmpty()) {
                wrong.forEach(each -> shell().say("awa: " + each.action() + " " + each.name() + " failed: "
                        + each.problem().orElse("") + "; run awa action retry " + each.id()
                        + " to retry it, or awa action cancel "
                        + each.id() + " to remove it"
                        + (each.action().equals("demote")
                                ? "; if you are sure that it is no longer a primary, run awa action forget " + each.id()
                                : "")));
                return Exit.FAILED;
            }
            Set<Long> left = mine.stream().map(ActionStatus::id).collect(Collectors.toSet());
            if (left.size() < open.size() && !printing().json() && left.isEmpty()) {
                shell().print("done");
            }
            open = left;
            if (!open.isEmpty() && System.nanoTime() - end >= 0) {
                mine.forEach(each -> shell().say("awa: " + each.action() + " " + each.name() + " is not done yet"
                        + each.problem().map(what -> ": it " + what).orElse("")));
                return Exit.NOT_FINISHED;
            }
            if (!open.isEmpty()) {
                Thread.sleep(POLL_MILLIS);
            }
        }
        return Exit.DONE;
    }
}
