package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.RejectingExecutor;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Makes blocking calls to a database or file server on a dedicated thread. While a call is blocked, the queue keeps
 * only the most recent calls. Thread-safe.
 *
 * @param <T> the client that makes the calls
 */
final class BlockingCalls<T> implements AutoCloseable {
    /** A call that has not returned after this time is abandoned, regardless of the database driver's own timeouts. */
    static final Duration CALL_TIMEOUT = Duration.ofSeconds(10);

    /**
     * The maximum number of abandoned calls whose threads are still running; while it is reached, no new calls are
     * made.
     */
    private static final int MAX_ABANDONED = 8;

    private final ThreadFactory threads;
    private final int maxQueued;
    private final Supplier<T> opener;
    private final Consumer<T> closer;
    private final LongSupplier nanos;
    private final AtomicInteger abandoned = new AtomicInteger();
    private Caller caller;
    private boolean closed;

    /**
     * Creates the first client and its executor.
     *
     * @param opener creates a client; called again after a call that never returned
     */
    BlockingCalls(ThreadFactory threads, int maxQueued, Supplier<T> opener, Consumer<T> closer, LongSupplier nanos) {
        this.threads = threads;
        this.maxQueued = maxQueued;
        this.opener = opener;
        this.closer = closer;
        this.nanos = nanos;
        this.caller = new Caller();
    }

    /** Makes a call in the background, and passes on its result unless the call was abandoned. */
    synchronized <R> void submit(Function<T, R> call, Consumer<R> results) {
        if (closed || abandoned.get() >= MAX_ABANDONED) {
            return;
        }
        if (caller.abandonIfStuck(nanos.getAsLong())) {
            caller = new Caller();
        }
        caller.submit(call, results);
    }

    @Override
    public synchronized void close() {
        closed = true;
        caller.thread.shutdownNow();
        closer.accept(caller.client);
    }

    /**
     * Handles a call that the executor has rejected: drops the oldest queued call, and queues the rejected call
     * instead. Unlike {@code DiscardOldestPolicy}, this does not submit the call to the executor again, which would
     * loop if no thread can be created.
     */
    private static void replaceOldest(Runnable call, ThreadPoolExecutor executor) {
        executor.getQueue().poll();
        executor.getQueue().add(call);
    }

    /** A thread with its own client. */
    private final class Caller {
        private final T client = opener.get();
        private final ThreadPoolExecutor thread = new RejectingExecutor(
                threads, 1, 1, Duration.ZERO, new LinkedBlockingQueue<>(maxQueued), BlockingCalls::replaceOldest);

        // guarded by this
        private Optional<Long> beganNanos = Optional.empty();
        private boolean isAbandoned;

        <R> void submit(Function<T, R> call, Consumer<R> results) {
            thread.execute(() -> {
                began();
                R result = call.apply(client);
                if (ended()) {
                    results.accept(result);
                } else {
                    abandoned.decrementAndGet();
                    closer.accept(client);
                }
            });
        }

        private synchronized void began() {
            beganNanos = Optional.of(nanos.getAsLong());
        }

        /** Marks the current call as finished. Returns true if its result is still expected. */
        private synchronized boolean ended() {
            beganNanos = Optional.empty();
            return !isAbandoned;
        }

        synchronized boolean abandonIfStuck(long now) {
            if (beganNanos.filter(began -> now - began > CALL_TIMEOUT.toNanos()).isEmpty()) {
                return false;
            }
            isAbandoned = true;
            abandoned.incrementAndGet();
            thread.shutdownNow();
            return true;
        }
    }
}
