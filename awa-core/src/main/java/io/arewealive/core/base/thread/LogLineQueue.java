package io.arewealive.core.base.thread;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongConsumer;

/**
 * Passes log lines to a single writer thread, so that only the writer thread blocks if nothing reads the log output.
 * Once the queue is full, new lines are dropped and counted until all queued lines have been written. The number of
 * dropped lines is then reported.
 */
public final class LogLineQueue {

    /** The maximum number of queued lines. */
    static final int MAX_LINES = 1_000;

    private static final Duration JOIN = Duration.ofSeconds(1);

    private final Deque<Runnable> waiting = new ArrayDeque<>();
    private final LongConsumer onDropped;
    private long dropped;
    private boolean closed;

    /**
     * Creates an empty queue.
     *
     * @param tellDropped logs the number of dropped lines
     */
    public LogLineQueue(LongConsumer tellDropped) {
        this.onDropped = tellDropped;
    }

    /** Queues a line, or drops and counts it. Never blocks. */
    public synchronized void add(Runnable line) {
        if (closed || dropped > 0 || waiting.size() >= MAX_LINES) {
            dropped++;
        } else {
            waiting.addLast(line);
        }
        notifyAll();
    }

    /** Writes lines until the queue is closed and empty. Runs on the writer thread. */
    public void write() {
        try {
            while (true) {
                next().run();
            }
        } catch (InterruptedException e) {
            // the queue is closed and empty
        }
    }

    private synchronized Runnable next() throws InterruptedException {
        while (waiting.isEmpty() && dropped == 0) {
            if (closed) {
                throw new InterruptedException("closed");
            }
            wait();
        }
        if (!waiting.isEmpty()) {
            return waiting.removeFirst();
        }
        long lost = dropped;
        dropped = 0;
        return () -> onDropped.accept(lost);
    }

    /** Rejects further lines, and waits for a limited time until the queued ones are written. */
    public void close(Thread writer) {
        synchronized (this) {
            closed = true;
            notifyAll();
        }
        Threads.join(writer, JOIN);
    }
}
