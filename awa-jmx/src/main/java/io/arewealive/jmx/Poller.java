package io.arewealive.jmx;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Long-polls a server for changes or events, and resumes after a lost connection, on the same server or another one.
 * Results are delivered on the polling thread, so a slow listener delays the next poll and the backlog remains on the
 * server.
 */
final class Poller implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Poller.class);
    private static final long INITIAL_PAUSE_MILLIS = 50;
    private static final long MAX_PAUSE_MILLIS = 2_000;

    private final Link link;
    private final String what;
    private final Request request;
    private final Consumer<Poller> onClose;
    private final CountDownLatch closed = new CountDownLatch(1);
    private Optional<Thread> pollingThread = Optional.empty();
    private long pauseMillis = INITIAL_PAUSE_MILLIS;

    /** A request to the server. */
    @FunctionalInterface
    interface Request {

        /**
         * Sends the request and waits for the response. Closing the poller interrupts this call.
         *
         * @return an action that delivers the response and returns true if the response was not empty; closing the
         *     poller does not interrupt this action
         */
        BooleanSupplier send(Link link) throws InterruptedException;
    }

    /**
     * Creates a poller, but does not start it.
     *
     * @param link a link for this poller's exclusive use, because a waiting request occupies one of the link's few
     *     threads
     * @param what describes the polled data in log messages, for example "the events of …"
     */
    Poller(Link link, String what, Request request, Consumer<Poller> onClose) {
        this.link = link;
        this.what = what;
        this.request = request;
        this.onClose = onClose;
    }

    void start(String name) {
        var thread = new Thread(this::run, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns true if the poller is closed. A closed poller must not deliver anything. */
    boolean isClosed() {
        return closed.getCount() == 0;
    }

    /** Calls a listener and logs any exception that it throws. */
    void deliver(Runnable call) {
        try {
            call.run();
        } catch (Throwable e) {
            LOG.warn("a listener of {} failed: {}", what, e.toString(), e);
        }
    }

    @Override
    public void close() {
        closed.countDown();
        synchronized (this) {
            pollingThread.ifPresent(Thread::interrupt);
        }
        link.close();
        onClose.accept(this);
    }

    private void run() {
        try {
            while (!isClosed()) {
                poll();
            }
        } catch (InterruptedException e) {
            // The poller was closed, or its thread was interrupted.
        } finally {
            close();
        }
    }

    private void poll() throws InterruptedException {
        long begin = System.nanoTime();
        try {
            boolean hasContent = awaitResponse().getAsBoolean();
            boolean isImmediate = System.nanoTime() - begin
                    < Duration.ofMillis(INITIAL_PAUSE_MILLIS).toNanos();
            if (hasContent || !isImmediate) {
                pauseMillis = INITIAL_PAUSE_MILLIS;
            } else {
                pause();
            }
        } catch (RemoteAwaException e) {
            if (!isClosed()) {
                LOG.debug("polling {} continues when a server responds", what, e);
            }
            pause();
        } catch (RuntimeException | Error e) { // the response is unreadable, or too large for the available memory
            LOG.warn("polling {} failed and will be retried: {}", what, e.toString(), e);
            pause();
        }
    }

    /** Waits for a response. Closing the poller interrupts only this wait, and never a listener. */
    private BooleanSupplier awaitResponse() throws InterruptedException {
        setPollingThread(Optional.of(Thread.currentThread()));
        try {
            return request.send(link);
        } catch (RemoteAwaException e) {
            if (Thread.interrupted()) {
                throw (InterruptedException)
                        new InterruptedException("interrupted while waiting for " + what).initCause(e);
            }
            throw e;
        } finally {
            setPollingThread(Optional.empty());
            // Clear an interrupt that arrived together with the response, so that it does not reach a listener.
            Thread.interrupted();
        }
    }

    private synchronized void setPollingThread(Optional<Thread> thread) {
        pollingThread = thread;
    }

    private void pause() throws InterruptedException {
        closed.await(pauseMillis, TimeUnit.MILLISECONDS);
        pauseMillis = Math.min(2 * pauseMillis, MAX_PAUSE_MILLIS);
    }
}
