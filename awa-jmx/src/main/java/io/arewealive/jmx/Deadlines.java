package io.arewealive.jmx;

import io.arewealive.jmx.RemoteAwaException.Reason;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs calls on daemon threads, with a timeout. The JDK's remote calls cannot be interrupted and wait forever for a
 * hung server, so a call is abandoned when its timeout expires.
 */
final class Deadlines implements AutoCloseable {

    private static final int MAX_THREADS = 4;
    private static final int QUEUE_CAPACITY = 64;
    private static final int IDLE_SECONDS = 5;

    private final AtomicInteger number = new AtomicInteger();
    private final ThreadPoolExecutor threads;
    private final String server;

    Deadlines(String server) {
        this.server = server;
        threads = new ThreadPoolExecutor(
                MAX_THREADS,
                MAX_THREADS,
                IDLE_SECONDS,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(QUEUE_CAPACITY),
                this::thread);
        threads.allowCoreThreadTimeOut(true);
    }

    /** Runs a call and waits for its result. Exceptions of the call are translated by {@link Failures}. */
    <T> T callWithin(String what, Duration timeout, Callable<T> call) {
        Future<T> future = submit(what, call);
        try {
            return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw Failures.of(server, what, e.getCause() == null ? e : e.getCause());
        } catch (TimeoutException e) {
            future.cancel(true);
            throw new RemoteAwaException(
                    Reason.NO_ANSWER,
                    server + " did not answer within " + timeout.toMillis() + " ms (" + what + ")",
                    e);
        } catch (InterruptedException e) {
            future.cancel(true);
            Thread.currentThread().interrupt();
            throw new RemoteAwaException(Reason.NO_ANSWER, "interrupted while waiting for " + server, e);
        }
    }

    /**
     * Throws if this object has been closed, which means that the caller has stopped waiting. A remote call uses this
     * check after it has opened a resource. If the check throws, the call must release the resource itself.
     */
    void requireOpen() {
        if (threads.isShutdown()) {
            throw new RemoteAwaException(Reason.NOT_REACHABLE, "the connection to " + server + " was abandoned");
        }
    }

    /** Stops the threads. A thread that is blocked in a call exits when that call returns. */
    @Override
    public void close() {
        threads.shutdownNow();
    }

    private <T> Future<T> submit(String what, Callable<T> call) {
        try {
            return threads.submit(call);
        } catch (RejectedExecutionException e) {
            throw new RemoteAwaException(
                    Reason.NOT_REACHABLE,
                    "the connection to " + server + " is closed, or too many calls are waiting for it (" + what + ")",
                    e);
        }
    }

    private Thread thread(Runnable task) {
        var thread = new Thread(task, "awa-remote-" + number.incrementAndGet());
        thread.setDaemon(true);
        thread.setContextClassLoader(Deadlines.class.getClassLoader());
        return thread;
    }
}
