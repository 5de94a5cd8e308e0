package io.arewealive.standalone.command.status;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.internal.text.Printable;
import io.arewealive.jmx.Server;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.CommandIdOption;
import io.arewealive.standalone.client.RepeatedRequest;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.Outcomes;
import io.arewealive.standalone.text.RecordJson;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the numbered changes of the node table, or the outcome of one command. */
@Command(name = "changes", description = "Show the numbered changes of the node table.")
public final class ChangesCommand extends ServerCommand {

    private static final int BATCH = 1_000;
    // Other commands call the number of a change a version, a revision or an index. Use a neutral term here, because
    // the queried command may have changed any kind of record.
    private static final String NUMBERED = "number";
    private static final long POLL_MILLIS = 300;

    @Option(names = "--since", paramLabel = "V", description = "Show only changes after version V.")
    private long since;

    @Option(
            names = "--id",
            paramLabel = "COMMAND",
            converter = CommandIdOption.AnyId.class,
            description = "Show the outcome of the command with this id.")
    private @Nullable CommandId id;

    @Option(
            names = "--new-id",
            description = "Print a new command id. A command that is run with this id in --id can be retried safely.")
    private boolean newId;

    @Option(names = "--follow", description = "Keep printing new changes until interrupted.")
    private boolean follow;

    public ChangesCommand(Shell shell) {
        super(shell);
    }

    @Override
    protected void check() {
        if (since < 0) {
            throw usageError("--since: " + since + " must not be negative");
        }
    }

    @Override
    protected int execute(Server server) throws InterruptedException {
        if (newId) {
            shell().print(server.nodes().newCommandId().toString());
            return Exit.DONE;
        }
        return id == null ? list(server) : showOutcome(server, id);
    }

    private int showOutcome(Server server, CommandId command) {
        Outcome outcome = server.nodes().outcomeOf(command);
        shell().print(
                        printing().json()
                                ? JsonText.pretty(Outcomes.json(outcome, NUMBERED))
                                : Outcomes.message(outcome, NUMBERED));
        return outcome instanceof Outcome.Refused ? Exit.FAILED : Outcomes.exitCode(outcome);
    }

    private int list(Server server) throws InterruptedException {
        var following = new RepeatedRequest(shell());
        long version = since;
        while (shell().isRead()) {
            long after = version;
            RepeatedRequest.Request<ChangesSince> question =
                    () -> server.nodes().changesSince(after, BATCH);
            Optional<ChangesSince> answer =
                    follow ? following.ask(question, "version " + after) : Optional.of(question.ask());
            version = answer.isPresent() ? print(answer.get(), after) : after;
            if (version == after) {
                if (!follow) {
                    return Exit.DONE;
                }
                Thread.sleep(POLL_MILLIS);
            }
        }
        return Exit.DONE;
    }

    /** Prints the changes, and returns the last version that was printed. */
    private long print(ChangesSince answer, long version) {
        if (answer instanceof ChangesSince.Changes since) {
            List<NodeChange> changes = since.changes();
            shell().print(changes.stream()
                    .map(change -> printing().json() ? JsonText.line(RecordJson.change(change)) : line(change))
                    .toList());
            return changes.isEmpty() ? version : changes.get(changes.size() - 1).version();
        }
        if (answer instanceof ChangesSince.Snapshot snapshot) {
            shell().say("awa: changes up to version " + snapshot.floor()
                    + " are no longer available; this is the table at version " + snapshot.version());
            shell().print(
                            printing().json()
                                    ? List.of(JsonText.line(RecordJson.changes(snapshot)))
                                    : snapshot.nodes().stream()
                                            .map(ChangesCommand::row)
                                            .toList());
            return snapshot.version();
        }
        throw new AssertionError("unhandled " + answer);
    }

    private static String line(NodeChange change) {
        return Printable.of(String.format(
                Locale.ROOT,
                "%d %s %-6s %s %s by %s, command %s",
                change.version(),
                change.time().truncatedTo(ChronoUnit.MILLIS),
                change.action(),
                change.nodeId().brief(),
                change.data().map(ChangesCommand::row).orElse("-"),
                change.author(),
                change.commandId()));
    }

    private static String row(Node node) {
        return node.name() + " " + node.address();
    }
}
