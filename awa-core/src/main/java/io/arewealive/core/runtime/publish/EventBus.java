package io.arewealive.core.runtime.publish;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Delivers events to listeners and keeps the most recent ones for queries. Publishing never blocks, because each
 * listener has its own bounded queue and thread. Thread-safe.
 */
public final class EventBus implements AutoCloseable {

    /** The number of events per stream that are kept in memory. */
    public static final int MAX_RECENT = 10_000;

    private final Threads threads;
    private final int queueCapacity;
    private final CopyOnWriteArrayList<Subscription> subscriptions = new CopyOnWriteArrayList<>();
    private final Map<EventStream, Deque<Event>> recent = new EnumMap<>(EventStream.class);
    private boolean closed;

    /**
     * Creates a bus without listeners.
     *
     * @param queueCapacity the maximum number of queued events per listener
     */
    public EventBus(Threads threads, int queueCapacity) {
        this.threads = threads;
        this.queueCapacity = queueCapacity;
        for (EventStream stream : EventStream.values()) {
            recent.put(stream, new ArrayDeque<>());
        }
    }

    /** Adds a listener, which receives events from the next one on. */
    public synchronized void add(AwaListener listener, Set<EventStream> streams) {
        if (closed) {
            throw new IllegalStateException("this instance is closed");
        }
        subscriptions.add(new Subscription(threads, listener, streams, queueCapacity));
    }

    /** Removes a listener; its queued events are not delivered. */
    public void remove(AwaListener listener) {
        for (Subscription subscription : subscriptions) {
            if (subscription.hasListener(listener)) {
                subscriptions.remove(subscription);
                subscription.close();
            }
        }
    }

    /** Publishes an event to all listeners of its stream. */
    public void publish(Event event) {
        keep(event);
        subscriptions.forEach(subscription -> subscription.offer(event));
    }

    private synchronized void keep(Event event) {
        Deque<Event> events = recent.getOrDefault(event.stream(), new ArrayDeque<>());
        while (!events.isEmpty() && events.getLast().number() >= event.number()) {
            events.removeLast(); // remove events that a new epoch has discarded
        }
        events.addLast(event);
        if (events.size() > MAX_RECENT) {
            events.removeFirst();
        }
    }

    /** Returns the events of a stream after this number that are still in memory, in ascending order. */
    public synchronized List<Event> recent(EventStream stream, long after) {
        List<Event> found = new ArrayList<>();
        for (Event event : recent.getOrDefault(stream, new ArrayDeque<>())) {
            if (event.number() > after) {
                found.add(event);
            }
        }
        return found;
    }

    /** Removes all listeners and stops their threads, waiting a limited time for each. Idempotent. */
    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        subscriptions.forEach(Subscription::close);
        subscriptions.clear();
    }
}
