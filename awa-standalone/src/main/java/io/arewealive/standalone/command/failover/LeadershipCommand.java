package io.arewealive.standalone.command.failover;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.jmx.Server;
import io.arewealive.standalone.cli.CommandFailed;
import io.arewealive.standalone.cli.Exit;
import io.arewealive.standalone.cli.Shell;
import io.arewealive.standalone.client.StatusQueryCommand;
import io.arewealive.standalone.text.JsonText;
import io.arewealive.standalone.text.LeadershipText;
import io.arewealive.status.ClusterStatus;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** Shows the current leader of a leadership and the history of its election. */
abstract class LeadershipCommand extends StatusQueryCommand {

    /** The number of recent cluster events that are searched. */
    private static final int MAX_SEARCHED_EVENTS = 10_000;

    private static final int MAX_SHOWN_EVENTS = 10;

    LeadershipCommand(Shell shell) {
        super(shell);
    }

    abstract String leadership();

    @Override
    protected final int show(ClusterStatus status, Optional<Server> server) {
        LeadershipStatus found = status.leaderships().stream()
                .filter(each -> each.name().equals(leadership()))
                .findFirst()
                .orElseThrow(() -> new CommandFailed(
                        Exit.FAILED,
                        "no node is the leader of, or a candidate for, \"" + leadership()
                                + "\"; list all leaderships with:" + " awa leadership list"));
        List<Event> past = server.map(Server::events).map(this::recentElections).orElse(List.of());
        if (printing().json()) {
            shell().print(JsonText.pretty(LeadershipText.json(found, past)));
        } else {
            shell().print(LeadershipText.lines(found, past));
        }
        return found.leader().isPresent() ? Exit.DONE : Exit.FAILED;
    }

    /** Returns the events of the latest elections, the newest last. */
    private List<Event> recentElections(Events events) {
        Deque<Event> found = new ArrayDeque<>();
        long last = events.last(EventStream.CLUSTER);
        for (Event event :
                events.since(EventStream.CLUSTER, Math.max(0, last - MAX_SEARCHED_EVENTS), MAX_SEARCHED_EVENTS)) {
            boolean ofThis = event.type() == EventType.MASTER || event.type() == EventType.LEADERSHIP;
            if (ofThis && event.subject().equals(leadership())) {
                found.add(event);
            }
            if (found.size() > MAX_SHOWN_EVENTS) {
                found.remove();
            }
        }
        return List.copyOf(found);
    }
}
