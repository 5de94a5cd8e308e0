package io.arewealive.jmx.bean;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.Events;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Implements long polling for events on behalf of remote clients. Thread-safe. */
final class EventPolls {

    /**
     * How often a waiting caller checks for new events even if it has not been signaled. The check is needed because
     * the node does not signal every event: events that it receives together with a complete copy of the node table are
     * not signaled individually.
     */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Events events;
    private final LongPollWaiters waiters = new LongPollWaiters();
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition newEvent = lock.newCondition();
    private boolean closed;

    EventPolls(Events events) {
        this.events = events;
    }

    /**
     * Returns the events after the given event number. If there are none yet, waits up to the given time for the first
     * event.
     */
    List<Event> since(EventStream stream, long number, int limit, Duration wait) {
        if (events.last(stream) <= number && waiters.tryEnter(wait)) {
            try {
                await(stream, number, wait);
            } catch (InterruptedException e) {
                throw LongPollWaiters.interrupted("event", e);
            } finally {
                waiters.leave();
            }
        }
        return events.last(stream) <= number ? List.of() : events.since(stream, number, limit);
    }

    /** Notifies the waiting callers of a new event. */
    void signalEvent() {
        lock.lock();
        try {
            newEvent.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Wakes all waiting callers, and makes later calls return without waiting. */
    void close() {
        lock.lock();
        try {
            closed = true;
            newEvent.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void await(EventStream stream, long number, Duration wait) throws InterruptedException {
        long left = wait.toNanos();
        lock.lock();
        try {
            while (!closed && left > 0 && events.last(stream) <= number) {
                long interval = Math.min(left, POLL_NANOS);
                left -= interval - newEvent.awaitNanos(interval);
            }
        } finally {
            lock.unlock();
        }
    }
}
