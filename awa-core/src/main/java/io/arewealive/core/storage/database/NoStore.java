package io.arewealive.core.storage.database;

import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.node.ChangeHash;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/**
 * The store of a node that has no database. It keeps only the newest events of each stream, in memory.
 *
 * <p>The store is empty when opened, so the node starts from the log and its snapshot.
 */
public final class NoStore implements TableStore {

    /** The default number of events kept per stream. */
    public static final int DEFAULT_CAPACITY = 1_000;

    private final int capacity;
    private final Map<EventStream, Deque<Event>> events = new EnumMap<>(EventStream.class);
    private final Map<EventStream, Long> last = new EnumMap<>(EventStream.class);

    /** Creates a store that keeps {@link #DEFAULT_CAPACITY} events per stream. */
    public NoStore() {
        this(DEFAULT_CAPACITY);
    }

    /** Creates a store that keeps {@code capacity} events per stream. The capacity must be at least 1. */
    public NoStore(int capacity) {
        if (capacity < 1) {
            throw new IllegalArgumentException("a store must keep at least 1 event of each stream, not " + capacity);
        }
        this.capacity = capacity;
        for (EventStream stream : EventStream.values()) {
            events.put(stream, new ArrayDeque<>());
            last.put(stream, 0L);
        }
    }

    @Override
    public StoreState open() {
        return new StoreState.Sound(0, 0, ChangeHash.EMPTY);
    }

    @Override
    public void write(StoreBatch batch) {
        batch.events().forEach(this::keep);
    }

    @Override
    public void rebuild(StoreImage image) {
        eventsOf(EventStream.CLUSTER).clear();
        last.put(EventStream.CLUSTER, 0L);
        image.events().forEach(this::keep);
    }

    @Override
    public List<Event> events(EventStream stream, long after, int limit) {
        return eventsOf(stream).stream()
                .filter(event -> event.number() > after)
                .limit(limit)
                .toList();
    }

    @Override
    public long lastEvent(EventStream stream) {
        return last.getOrDefault(stream, 0L);
    }

    @Override
    public void expireEvents(Instant before, int keep) {
        for (Deque<Event> queue : events.values()) {
            while (queue.size() > 1
                    && (queue.size() > keep || queue.getFirst().time().isBefore(before))) {
                queue.removeFirst();
            }
        }
    }

    @Override
    public void close() {
        events.values().forEach(Deque::clear);
    }

    private void keep(Event event) {
        if (event.number() <= lastEvent(event.stream())) {
            return;
        }
        Deque<Event> queue = eventsOf(event.stream());
        if (queue.size() == capacity) {
            queue.removeFirst();
        }
        queue.addLast(event);
        last.put(event.stream(), event.number());
    }

    private Deque<Event> eventsOf(EventStream stream) {
        return events.computeIfAbsent(stream, key -> new ArrayDeque<>());
    }
}
