package io.arewealive.jmx.bean;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;

/** Runs a short task periodically on its own thread, until it is closed. */
final class RepeatedTask implements AutoCloseable {

    private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(1);

    private final CountDownLatch closed = new CountDownLatch(1);
    private final Duration interval;
    private final Runnable task;
    private final Thread thread;

    RepeatedTask(ThreadFactory threads, Duration interval, Runnable task) {
        this.interval = interval;
        this.task = task;
        this.thread = threads.newThread(this::run);
    }

    void start() {
        thread.start();
    }

    /** Stops the thread, and waits a limited time for it to exit. Idempotent. */
    @Override
    public void close() {
        closed.countDown();
        try {
            thread.join(JOIN_TIMEOUT.toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!closed.await(interval.toNanos(), TimeUnit.NANOSECONDS)) {
                task.run();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
