package io.arewealive.core.runtime;

import io.arewealive.core.consensus.step.Input;
import java.util.ArrayDeque;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The queue of inputs for the loop, in order of arrival.
 *
 * <p>External inputs (frames and calls) are rejected when the queue is full. Results of work that the loop itself has
 * requested are always accepted, because there are never more of them than requests. Thread-safe.
 */
public final class Mailbox {

    /** External inputs are rejected once this many inputs are queued. */
    public static final int CAPACITY = 65_536;

    private static final int MINOR_CAPACITY = 512;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition arrived = lock.newCondition();
    private final ArrayDeque<Input> queue = new ArrayDeque<>();
    private final AtomicLong refused = new AtomicLong();
    /** The number of queued inputs that always wake the loop, because {@link Input#isDeferrable} is false for them. */
    private int urgent;

    private boolean deferring;
    private boolean closed;

    /** Adds an external input. Returns false if the queue is full or closed. */
    public boolean offer(Input input) {
        return add(input, CAPACITY);
    }

    /** Adds an external input of low priority. Drops it, and returns false, if many inputs are queued. */
    public boolean offerMinor(Input input) {
        return add(input, MINOR_CAPACITY);
    }

    /** Adds the result of work that the loop has requested. */
    public void result(Input input) {
        add(input, Integer.MAX_VALUE);
    }

    private boolean add(Input input, int most) {
        lock.lock();
        try {
            if (closed || queue.size() >= most) {
                refused.incrementAndGet();
                return false;
            }
            queue.add(input);
            if (!input.isDeferrable()) {
                urgent++;
            }
            if (isDue()) {
                arrived.signal();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Closes the mailbox: drops all queued inputs and rejects new ones. */
    public void close() {
        lock.lock();
        try {
            closed = true;
            queue.clear();
            urgent = 0;
        } finally {
            lock.unlock();
        }
    }

    /** Returns the number of rejected inputs. */
    public long refused() {
        return refused.get();
    }

    /**
     * Removes queued inputs; waits for the first one if the queue is empty.
     *
     * @param isPatient true to keep waiting while all queued inputs may be delayed; see {@link Input#isDeferrable}
     */
    void take(List<Input> into, int most, long waitNanos, boolean isPatient) throws InterruptedException {
        lock.lock();
        try {
            deferring = isPatient;
            long left = waitNanos;
            while (left > 0 && !isDue()) {
                left = arrived.awaitNanos(left);
            }
            for (int i = 0; i < most && !queue.isEmpty(); i++) {
                Input next = queue.remove();
                into.add(next);
                if (!next.isDeferrable()) {
                    urgent--;
                }
            }
        } finally {
            lock.unlock();
        }
    }

    private boolean isDue() {
        return deferring ? urgent > 0 : !queue.isEmpty();
    }
}
