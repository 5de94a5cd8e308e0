package io.arewealive.spring;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Counts running calls of annotated methods, so that a shutdown can wait for them. Thread-safe. */
final class RunningCalls {

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private final List<Thread> callers = new ArrayList<>();
    private boolean closed;

    /** A call that may throw {@code E}. */
    interface Call<E extends Throwable> {
        void run() throws E;
    }

    /** Runs the call unless the shutdown has begun. A call that may finish can still make further ones. */
    <E extends Throwable> void run(String name, Call<E> call) throws E {
        runEvenIfClosed(name, () -> {
            if (isAdmitted()) {
                call.run();
            }
        });
    }

    /** Runs a call that would otherwise be lost: a run that the node started just before the shutdown. */
    <E extends Throwable> void runEvenIfClosed(String name, Call<E> call) throws E {
        enter(name);
        try {
            call.run();
        } finally {
            exit(name);
        }
    }

    /** Rejects further calls. The result completes when the running ones have ended. */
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
        return !closed || Collections.frequency(callers, Thread.currentThread()) > 1;
    }

    private synchronized void enter(String name) {
        counts.merge(name, 1, Integer::sum);
        callers.add(Thread.currentThread());
    }

    private synchronized void exit(String name) {
        counts.computeIfPresent(name, (any, count) -> count > 1 ? count - 1 : null);
        callers.remove(Thread.currentThread());
        notifyAll();
        completeIfEnded();
    }

    private void completeIfEnded() {
        if (closed && counts.isEmpty()) {
            ended.complete(true);
        }
    }
}
