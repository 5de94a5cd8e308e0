package io.arewealive.spring;

import java.util.concurrent.CompletableFuture;

/** Counts running calls of annotated methods, so that a shutdown can wait for them. Thread-safe. */
final class RunningCalls {

    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private int count;
    private boolean closed;

    /** A call that may throw {@code E}. */
    interface Call<E extends Throwable> {
        void run() throws E;
    }

    /** Runs the call unless the shutdown has begun. */
    <E extends Throwable> void run(Call<E> call) throws E {
        runEvenIfClosed(() -> {
            if (!isClosed()) {
                call.run();
            }
        });
    }

    /** Runs a call that would otherwise be lost: a run that the node started just before the shutdown. */
    <E extends Throwable> void runEvenIfClosed(Call<E> call) throws E {
        enter();
        try {
            call.run();
        } finally {
            exit();
        }
    }

    /** Rejects further calls. The result completes when the running ones have ended. */
    synchronized CompletableFuture<?> close() {
        closed = true;
        completeIfEnded();
        return ended;
    }

    private synchronized boolean isClosed() {
        return closed;
    }

    private synchronized void enter() {
        count++;
    }

    private synchronized void exit() {
        count--;
        completeIfEnded();
    }

    private void completeIfEnded() {
        if (closed && count == 0) {
            ended.complete(true);
        }
    }
}
