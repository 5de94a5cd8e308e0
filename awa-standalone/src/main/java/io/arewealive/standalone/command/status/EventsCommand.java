package io.arewealive.standalone.command.status;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.internal.text.Printable;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.RepeatedRequest;
import io.arewealive.standalone.client.ServerCommand;
import io.arewealive.standalone.text.JsonText;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the numbered events of the cluster or of one node. */
@Command(name = "events", description = "Show the numbered events of the cluster.")
public final class EventsCommand extends ServerCommand {

    private static final int BATCH = 1_000;
    private static final long POLL_MILLIS = 300;

    @Option(names = "--since", paramLabel = "N", description = "Show only events after number N.")
    private long since;

    @Option(
            names = "--local",
            description = "Show the events that this node observed, instead of the replicated cluster events.")
    private boolean local;

    @Option(names = "--follow", description = "Keep printing new events until interrupted.")
    private boolean follow;

    public EventsCommand(Shell shell) {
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
        EventStream stream = local ? EventStream.LOCAL : EventStream.CLUSTER;
        var following = new RepeatedRequest(shell());
        long number = since;
        while (shell().isRead()) {
            long after = number;
            RepeatedRequest.Request<List<Event>> question =
                    () -> server.events().since(stream, after, BATCH);
            List<Event> events =
                    follow ? following.ask(question, "number " + after).orElse(List.of()) : question.ask();
            shell().print(events.stream().map(this::line).toList());
            if (!events.isEmpty()) {
                number = Math.max(after + 1, events.get(events.size() - 1).number());
            } else if (follow) {
                Thread.sleep(POLL_MILLIS);
            } else {
                return Exit.DONE;
            }
        }
        return Exit.DONE;
    }

    private String line(Event event) {
        if (printing().json()) {
            return JsonText.line(JsonText.object(Event.COLUMNS, event));
        }
        return Printable.of(String.format(
                Locale.ROOT,
                "%d %s %-8s %s %s: %s",
                event.number(),
                event.time().truncatedTo(ChronoUnit.MILLIS),
                event.severity().word(),
                event.type().id(),
                event.subject(),
                event.message()));
    }
}
