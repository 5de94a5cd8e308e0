package io.arewealive.core.failover.jobs;

import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.core.consensus.state.TurnoverHistory;
import io.arewealive.core.failover.jobs.rules.StoredJob;
import io.arewealive.event.Event;
import io.arewealive.node.NodeId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Distinguishes a job that was removed from a job whose last instance was lost, based on the node table's events.
 * Thread-safe.
 */
public final class LostJobs {
    private final Supplier<List<Event>> events;
    private final Map<NodeId, Turnover> departures = new HashMap<>();
    private Optional<Event> evaluated = Optional.empty();

    /**
     * Creates an instance that reads the given events.
     *
     * @param events returns the latest cluster events
     */
    public LostJobs(Supplier<List<Event>> events) {
        this.events = events;
    }

    /**
     * Returns the name of the last instance that had this job, if that instance was lost instead of leaving cleanly.
     */
    synchronized Optional<String> lostWith(StoredJob job) {
        List<Event> all = events.get();
        if (!all.isEmpty() && !evaluated.equals(Optional.of(all.get(all.size() - 1)))) {
            evaluated = Optional.of(all.get(all.size() - 1));
            departures.clear();
            new TurnoverHistory(all).turnovers().forEach(each -> departures.put(each.node(), each));
        }
        return job.nodes().stream()
                .flatMap(node -> Stream.ofNullable(departures.get(node)))
                .max(Comparator.comparing(Turnover::time).thenComparing(Turnover::event))
                .filter(last -> last.kind() == Turnover.Kind.LOST)
                .map(Turnover::name);
    }
}
