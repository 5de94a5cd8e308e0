package io.arewealive.standalone.command.server;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.standalone.cli.Exit;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/**
 * Requests the stop of a server: on SIGTERM or SIGINT, at any time during its start, or when its parent process has ended. The process
 * exits when the server has stopped. Thread-safe.
 */
public final class StopTrigger {

    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(8);

    private final CountDownLatch requested = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);
    private volatile Duration extraTime = Duration.ZERO;
    private volatile boolean prompting;
    private volatile boolean isServing;

    /** Makes a signal stop the server cleanly, with exit code 0 like any other clean stop. */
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

    /** Returns whether a stop was requested. */
    boolean isRequested() {
        return requested.getCount() == 0;
    }

    /** Waits for a stop request, and runs a task immediately and then periodically. Called when the server is running. */
    void await(Duration each, Runnable work) throws InterruptedException {
        isServing = true;
        do {
            work.run();
        } while (!await(each));
    }

    /** Waits for a stop request up to the given time, and returns whether there is one. */
    boolean await(Duration longest) throws InterruptedException {
        return requested.await(longest.toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Requests a stop from within the server. */
    void requestStop() {
        requested.countDown();
    }

    /** Extends the time for the stop. Must be called immediately after the stop request. */
    void extendTimeout(Duration time) {
        extraTime = time;
    }

    /**
     * Sets whether the operator is being asked a question. There is nothing to stop in that case, so a signal ends the process as usual.
     */
    void prompting(boolean now) {
        prompting = now;
    }

    /** Called when everything is stopped or nothing was started: the process then exits by itself. */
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
            if (inTime || !isServing) { // a start may be aborted anywhere, since no client depends on it yet
                Runtime.getRuntime().halt(Exit.DONE);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void drain(InputStream input) {
        try {
            while (input.read() >= 0) {
                // Any input shows that the parent process is still alive.
            }
        } catch (IOException e) {
            // Treated as the end of the input.
        }
    }
}
