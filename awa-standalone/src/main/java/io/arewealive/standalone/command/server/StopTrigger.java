package io.arewealive.standalone.command.server;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.standalone.cli.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Triggers the shutdown of a server on SIGTERM or SIGINT, or when the parent process has exited. A signal may arrive at
 * any time, even during startup. The process exits when the server has stopped. Thread-safe.
 */
public final class StopTrigger {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile Duration extraTime = Duration.ZERO;
    private volatile boolean prompting;
    private volatile boolean isServing;

    /**
     * Installs a shutdown hook, so that a signal stops the server cleanly, with exit code 0 like any other clean stop.
     */
    public void onSignal() {
        Runtime.getRuntime().addShutdownHook(Threads.helper("awa-stop", this::stopAndEnd));
    }

    void atEndOf(InputStream input) {
        Threads.helper("awa-stdin", () -> {
                    try {
                        drain(input);
                    } finally {
                        requested.countDown();
                    }
                })
                .start();
    }

    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /**
     * Waits for a stop request. Meanwhile, runs a task immediately and then periodically. Called when startup is
     * complete.
     */
    void await(Duration each, Runnable work) throws InterruptedException {
        isServing = true;
        do {
            work.run();
        } while (!await(each));
    }

    /** Waits up to the given time for a stop request, and returns true if a stop was requested. */
    boolean await(Duration longest) throws InterruptedException {
        return requested.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Requests a stop from within the server. */
    void requestStop() {
        requested.countDown();
    }

    /** Extends the shutdown timeout by the given time. Must be called immediately after the stop request. */
    void extendTimeout(Duration time) {
        extraTime = time;
    }

    /**
     * Sets whether a prompt is waiting for the operator. During a prompt there is nothing to stop, so a signal
     * terminates the process as usual.
     */
    void prompting(boolean now) {
        prompting = now;
    }

    /** Signals that the server has stopped or was never started. The process then exits by itself. */
    public void done() {
        done.countDown();
    }

    private void stopAndEnd() {
        if (prompting || done.getCount() == 0) {
            return;
        }
        requested.countDown();
        try {
            boolean inTime = done.await(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    || done.await(extraTime.toMillis(), TimeUnit.MILLISECONDS);
            // Exit with success if the stop finished in time. Also exit with success after a timeout if the server is
            // still starting. Startup can be aborted at any point, because no client depends on the server yet.
            if (inTime || !isServing) {
                Runtime.getRuntime().halt(Exit.DONE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void drain(InputStream input) {
        try {
            while (input.read() >= 0) {
                // Discard the input. As long as the stream is open, the parent process is alive.
            }
        } catch (IOException e) {
            // Treated as the end of the input.
        }
    }
}
