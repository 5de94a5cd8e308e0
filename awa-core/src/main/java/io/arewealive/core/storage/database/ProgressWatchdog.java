package io.arewealive.core.storage.database;

import io.arewealive.core.base.thread.Threads;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs a task on a separate thread, and abandons the task if it makes no progress for too long. This is needed because
 * damaged database files can cause an endless loop.
 *
 * <p>The task signals progress by calling {@link #heartbeat}. If the task has been abandoned, its next heartbeat throws
 * an exception, which terminates the task.
 */
final class ProgressWatchdog {

    private final Duration stallTimeout;
    private final Runnable onHeartbeat;
    private final AtomicLong heartbeats = new AtomicLong();
    private volatile boolean abandoned;

    /**
     * Creates a watchdog.
     *
     * @param timeout how long the task may run without a heartbeat
     * @param onHeartbeat called at each heartbeat; may abort the task by throwing
     */
    ProgressWatchdog(Duration timeout, Runnable onHeartbeat) {
        this.stallTimeout = timeout;
        this.onHeartbeat = onHeartbeat;
    }

    /** Called by the task to signal progress. */
    void heartbeat() {
        heartbeats.incrementAndGet();
        onHeartbeat.run();
        if (abandoned) {
            throw StoreException.later("the task was abandoned because it took too long");
        }
    }

    /** Returns whether the task was abandoned. It may still be running, possibly forever. */
    boolean isAbandoned() {
        return abandoned;
    }

    /**
     * Runs a task and waits for its result.
     *
     * @throws RuntimeException the task's exception, wrapped unless it is a {@code RuntimeException}; or a
     *     {@link StoreException} if the task made no progress
     */
    <T> T run(Callable<T> work) {
        var task = new FutureTask<>(work);
        Threads.helper("awa-store-check", task).start();
        while (true) {
            long before = heartbeats.get();
            try {
                return task.get(stallTimeout.toNanos(), TimeUnit.NANOSECONDS);
            } catch (TimeoutException e) {
                if (heartbeats.get() == before) {
                    abandoned = true;
                    throw StoreException.later("reading it made no progress for " + stallTimeout);
                }
            } catch (ExecutionException e) {
                throw e.getCause() instanceof RuntimeException failure
                        ? failure
                        : new IllegalStateException(e.getCause());
            } catch (InterruptedException e) {
                abandoned = true;
                Thread.currentThread().interrupt();
                throw new StoreException("interrupted while reading the database", e);
            }
        }
    }
}
