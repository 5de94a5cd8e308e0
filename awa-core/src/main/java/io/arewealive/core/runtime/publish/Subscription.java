package io.arewealive.core.runtime.publish;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A listener with its own queue and thread.
 *
 * <p>When the queue is full, further events are dropped until the listener has processed all queued events. It then
 * receives one resync event per stream for the events it missed, and continues with the next event.
 */
final class Subscription implements AutoCloseable {

    private static final AsyncLogger LOG = AsyncLogger.of(Subscription.class);
    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(1);

    private final Threads threads;
    private final AwaListener listener;
    private final Set<EventStream> streams;
    private final int capacity;
    private final Deque<Event> queue = new ArrayDeque<>();
    private final Map<EventStream, Gap> gaps = new EnumMap<>(EventStream.class);
    private final Thread thread;
    private boolean closed;

    private record Gap(long from, Event last) {}

    Subscription(Threads threads, AwaListener listener, Set<EventStream> streams, int capacity) {
        this.listener = listener;
        this.streams = Set.copyOf(streams);
        this.capacity = capacity;
        this.threads = threads;
        this.thread = threads.restarting("awa-listener-" + threads.node(), this::run);
        this.thread.start();
    }

    boolean hasListener(AwaListener other) {
        return listener.equals(other);
    }

    synchronized void offer(Event event) {
        if (closed || !streams.contains(event.stream())) {
            return;
        }
        if (!gaps.isEmpty() || queue.size() >= capacity) {
            gaps.merge(
                    event.stream(),
                    new Gap(event.number(), event),
                    (before, now) -> new Gap(before.from(), now.last()));
        } else {
            queue.addLast(event);
        }
        notifyAll();
    }

    private void run() {
        try {
            for (Collection<Event> events = next(); !events.isEmpty(); events = next()) {
                events.forEach(this::deliver);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /**
     * Waits for and returns the oldest queued event, or the resync events that replace dropped events. Returns an empty
     * collection once this subscription is closed.
     */
    private synchronized Collection<Event> next() throws InterruptedException {
        Threads.clearInterrupt();
        while (!closed && queue.isEmpty() && gaps.isEmpty()) {
            wait();
        }
        if (!queue.isEmpty()) {
            return List.of(queue.removeFirst());
        }
        List<Event> resyncs = new ArrayList<>();
        gaps.forEach((stream, gap) -> resyncs.add(resync(stream, gap)));
        gaps.clear();
        return resyncs;
    }

    private Event resync(EventStream stream, Gap gap) {
        long to = gap.last().number();
        LOG.warn("listener={} was too slow and missed {} events {} to {}", listener, stream, gap.from(), to);
        return new Event(
                stream,
                to,
                gap.last().time(),
                EventType.RESYNC,
                Severity.WARNING,
                "events",
                "this listener was too slow and missed events " + gap.from() + " to " + to
                        + "; read the current state again",
                Map.of("from", Long.toString(gap.from()), "to", Long.toString(to)));
    }

    private void deliver(Event event) {
        try {
            listener.onEvent(event);
        } catch (Throwable e) {
            // Also catch errors, such as an AssertionError or a missing class, so that the next event is delivered.
            threads.failed("listener " + listener, e);
        }
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            queue.clear();
            gaps.clear();
        }
        thread.interrupt();
        Threads.join(thread, JOIN_TIMEOUT);
    }
}
