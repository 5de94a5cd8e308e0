package io.arewealive.spring;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Counts running calls of annotated methods, so that a shutdown can wait for them. Thread-safe. */
final class RunningCalls {

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final Map<String, Integer> counts = new TreeMap<>();
    private boolean closed;

    /** The number of running calls that started before the shutdown. */
    private int early;

    /** A call that may throw {@code E}. */
    interface Call<E extends Throwable> {
        void run() throws E;
    }

    /**
     * Runs the call, or skips it during the shutdown.
     *
     * <p>After the shutdown has begun, new calls still run as long as any call from before the shutdown is running. The
     * reason is that a new call may be part of that earlier call, even on another thread. Once all earlier calls have
     * returned, new calls are skipped.
     */
    <E extends Throwable> void run(String name, Call<E> call) throws E {
        runEvenIfClosed(name, () -> {
            if (isAdmitted()) {
                call.run();
            }
        });
    }

    /**
     * Runs the call even during the shutdown. This is for calls that would otherwise be lost, such as a job run that
     * the node started just before the shutdown.
     */
    <E extends Throwable> void runEvenIfClosed(String name, Call<E> call) throws E {
        boolean isEarly = enter(name);
        try {
            call.run();
        } finally {
            exit(name, isEarly);
        }
    }

    /** Begins the shutdown, and returns a future that completes when all running calls have returned. */
    synchronized CompletableFuture<?> close() {
        closed = true;
        completeIfEnded();
        return ended;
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
        completeIfEnded();
    }

    private void completeIfEnded() {
        if (closed && counts.isEmpty()) {
            ended.complete(true);
        }
    }
}
