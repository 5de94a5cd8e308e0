package io.arewealive.internal.history;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.status.ClusterStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the input of {@link History#of} from the events that a node has stored. */
public final class StoredEvents {

    private static final int MAX_EVENTS_PER_READ = 5_000;
    private static final int MAX_LOCAL_EVENTS = 1_000;

    private StoredEvents() {}

    /** Returns the cluster events since the given time, preceded by the last earlier event, if any. */
    public static List<Event> since(Events events, Instant asked) {
        long low = 0;
        long high = events.last(EventStream.CLUSTER);
        while (low < high) {
            long middle = (low + high) >>> 1;
            List<Event> next = events.since(EventStream.CLUSTER, middle, 1);
            boolean before = !next.isEmpty() && next.get(next.size() - 1).time().isBefore(asked);
            low = before ? middle + 1 : low;
            high = before ? high : middle;
        }
        List<Event> found = new ArrayList<>();
        long number = Math.max(0, low - 1);
        List<Event> page;
        do {
            page = events.since(EventStream.CLUSTER, number, MAX_EVENTS_PER_READ);
            found.addAll(page);
            number = page.isEmpty() ? number : page.get(page.size() - 1).number();
        } while (page.size() >= MAX_EVENTS_PER_READ);
        return found;
    }

    /**
     * Returns when the quorum was lost. If the node's local events do not go back that far, returns the time of the
     * last cluster event.
     *
     * @param events the latest cluster events, in ascending order
     * @return empty if there is a quorum
     */
    public static Optional<Instant> withoutQuorumSince(Events stored, ClusterStatus status, List<Event> events) {
        if (status.quorum()) {
            return Optional.empty();
        }
        long last = stored.last(EventStream.LOCAL);
        return lastLossOfQuorum(stored.since(EventStream.LOCAL, Math.max(0, last - MAX_LOCAL_EVENTS), MAX_LOCAL_EVENTS))
                .or(() -> events.stream().map(Event::time).reduce((a, b) -> b))
                .or(() -> Optional.of(Instant.EPOCH));
    }

    /**
     * Returns when a node lost its quorum according to its local events; empty if it has regained the quorum since, or
     * never lost it.
     */
    public static Optional<Instant> lastLossOfQuorum(List<Event> localEvents) {
        Optional<Instant> lost = Optional.empty();
        for (Event event : localEvents) {
            if (event.type() == EventType.QUORUM) {
                boolean hasQuorum = "true".equals(event.details().get("quorum"));
                lost = hasQuorum ? Optional.empty() : lost.or(() -> Optional.of(event.time()));
            }
        }
        return lost;
    }
}
