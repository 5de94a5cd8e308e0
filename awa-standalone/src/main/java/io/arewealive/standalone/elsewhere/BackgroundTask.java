package io.arewealive.standalone.elsewhere;

import io.arewealive.core.base.thread.Threads;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Runs a task on a separate thread, for callers that might stop waiting before the task completes. */
public final class BackgroundTask {

    private BackgroundTask() {}

    /** Starts a task. The future completes with its result or with whatever it throws. */
    public static <T> CompletableFuture<T> call(String thread, Callable<T> work) {
        var result = new CompletableFuture<T>();
        Threads.helper(thread, () -> {
                    try {
                        result.complete(work.call());
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                })
                .start();
        return result;
    }

    /** Waits until either task completes, successfully or not. */
    public static void await(CompletableFuture<?> one, CompletableFuture<?> other) throws InterruptedException {
        try {
            CompletableFuture.anyOf(one, other).get();
        } catch (ExecutionException e) {
            // result() reports the failure.
        }
    }

    /** Waits for the result, and rethrows a {@link RuntimeException} of the task. */
    public static <T> T result(CompletableFuture<T> work) throws InterruptedException {
        try {
            return work.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof RuntimeException thrown) {
                throw thrown;
            }
            throw new IllegalStateException(e.getCause());
        }
    }
}
