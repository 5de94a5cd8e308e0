package io.arewealive.core.node.api;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.runtime.StoreWriter;
import io.arewealive.core.runtime.publish.EventBus;
import io.arewealive.core.runtime.publish.SnapshotHolder;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Implements the event history of the public API. Reads the latest events from memory and older ones from the database.
 */
public final class CoreEvents implements Events {

    static final int MAX_LIMIT = 10_000;

    private static final Duration READ_TIMEOUT = Duration.ofSeconds(2);

    private final SnapshotHolder snapshots;
    private final EventBus bus;
    private final StoreWriter store;

    public CoreEvents(SnapshotHolder snapshots, EventBus bus, StoreWriter store) {
        this.snapshots = snapshots;
        this.bus = bus;
        this.store = store;
    }

    @Override
    public long last(EventStream stream) {
        return switch (stream) {
            case LOCAL -> snapshots.latest().lastLocalEvent();
            case CLUSTER -> snapshots.latest().lastClusterEvent();
        };
    }

    @Override
    public List<Event> since(EventStream stream, long number, int limit) {
        if (limit < 1 || limit > MAX_LIMIT) {
            throw new IllegalArgumentException("limit " + limit + " must lie between 1 and " + MAX_LIMIT);
        }
        List<Event> recent = stream == EventStream.CLUSTER ? recentOfCluster(number) : bus.recent(stream, number);
        boolean complete = !recent.isEmpty() && recent.get(0).number() == number + 1;
        boolean isUpToDate = recent.isEmpty() && number >= last(stream) && stream == EventStream.CLUSTER;
        List<Event> found = complete || isUpToDate ? recent : withOlder(stream, number, limit, recent);
        List<Event> result = new ArrayList<>(found.subList(0, Math.min(limit, found.size())));
        boolean missing = stream == EventStream.CLUSTER
                && !result.isEmpty()
                && result.get(0).number() > number + 1
                && result.get(0).type() != EventType.RESYNC;
        if (missing) {
            result.add(0, gap(stream, number, result.get(0)));
        }
        return result;
    }

    /**
     * Returns the cluster events in memory whose number is greater than {@code number}.
     *
     * <p>The main source is the snapshot of the replicated state, because it also has the events from before this
     * node's startup. The event bus adds the events that are newer than the snapshot. The bus is ignored if its events
     * belong to an earlier epoch, that is, to the log from before a recovery.
     */
    private List<Event> recentOfCluster(long number) {
        NodeSnapshot snapshot = snapshots.latest();
        List<Event> replicated = snapshot.clusterEvents();
        long last = snapshot.lastClusterEvent();
        List<Event> published = bus.recent(EventStream.CLUSTER, last - 1);
        boolean isOfOtherEpoch = !published.isEmpty()
                && !replicated.isEmpty()
                && published.get(0).number() == last
                && !published.get(0).equals(replicated.get(replicated.size() - 1));
        return Stream.concat(
                        replicated.stream(),
                        published.stream().filter(event -> !isOfOtherEpoch && event.number() > last))
                .filter(event -> event.number() > number)
                .toList();
    }

    private List<Event> withOlder(EventStream stream, long number, int limit, List<Event> recent) {
        List<Event> older = store.events(stream, number, limit, READ_TIMEOUT).orElse(List.of());
        List<Event> all = new ArrayList<>(older);
        long last = older.isEmpty() ? number : older.get(older.size() - 1).number();
        recent.stream().filter(event -> event.number() > last).forEach(all::add);
        return all;
    }

    private static Event gap(EventStream stream, long number, Event first) {
        return new Event(
                stream,
                first.number() - 1,
                first.time(),
                EventType.RESYNC,
                Severity.INFO,
                "events",
                "events " + (number + 1) + " to " + (first.number() - 1) + " are not stored on this node",
                Map.of("from", Long.toString(number + 1), "to", Long.toString(first.number() - 1)));
    }
}
