package io.arewealive.spring;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Counts running calls of annotated methods, so that a shutdown can wait for them. Thread-safe. */
final class RunningCalls {

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private boolean closed;

    /** The running calls that began before the shutdown. */
    private int early;

    /** A call that may throw {@code E}. */
    interface Call<E extends Throwable> {
        void run() throws E;
    }

    /** Runs the call unless the shutdown has begun and all earlier calls have ended. Until then it may be a part of one, also on another thread. */
    <E extends Throwable> void run(String name, Call<E> call) throws E {
        runEvenIfClosed(name, () -> {
            if (isAdmitted()) {
                call.run();
            }
        });
    }

    /** Runs a call that would otherwise be lost: a run that the node started just before the shutdown. */
    <E extends Throwable> void runEvenIfClosed(String name, Call<E> call) throws E {
        boolean isEarly = enter(name);
        try {
            call.run();
        } finally {
            exit(name, isEarly);
        }
    }

    /** Begins the shutdown. The result completes when the running ones have ended. */
    synchronized CompletableFuture<?> close() {
        closed = true;
        completeIfEnded();
        return ended;
    }

    /** Waits until no call has this name, the time is over, or the thread is interrupted. */
    synchronized void awaitEnd(String name, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        try {
            while (counts.containsKey(name) && deadline - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized List<String> names() {
        return List.copyOf(counts.keySet());
    }

    private synchronized boolean isAdmitted() {
        return early > 0;
    }

    private synchronized boolean enter(String name) {
        counts.merge(name, 1, Integer::sum);
        early += closed ? 0 : 1;
        return !closed;
    }

    private synchronized void exit(String name, boolean isEarly) {
        early -= isEarly ? 1 : 0;
        counts.computeIfPresent(name, (any, count) -> count > 1 ? count - 1 : null);
        notifyAll();
        completeIfEnded();
    }

    private void completeIfEnded() {
        if (closed && counts.isEmpty()) {
            ended.complete(true);
        }
    }
}
