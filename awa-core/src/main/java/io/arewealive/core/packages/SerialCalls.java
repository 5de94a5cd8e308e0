package io.arewealive.core.packages;

import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.packages.rules.CallResult;
import io.arewealive.internal.show.FailureText;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Runs calls to a package's control on a background thread, one at a time. A new call interrupts the previous call, and
 * starts when that call has returned. Not thread-safe.
 */
final class SerialCalls implements AutoCloseable {
    private static final long IDLE_SECONDS = 10;
    private static final long CLOSE_SECONDS = 2;

    private final Threads threads;
    private final String name;
    private final ThreadPoolExecutor executor;
    private Future<?> last = CompletableFuture.completedFuture(CallResult.OK);

    @FunctionalInterface
    interface Call {
        CallResult run() throws IOException, InterruptedException;
    }

    SerialCalls(Threads threads, String name) {
        this.threads = threads;
        this.name = name;
        this.executor = new ThreadPoolExecutor(
                1, 1, IDLE_SECONDS, TimeUnit.SECONDS, new ArrayBlockingQueue<>(1), threads.factory(name));
        executor.allowCoreThreadTimeOut(true);
    }

    /**
     * Starts a call and passes its result to {@code then}. Any failure becomes a result, so only a canceled call may
     * have none.
     */
    void submit(Call call, Consumer<CallResult> then) {
        cancel();
        try {
            last = executor.submit(() -> then.accept(resultOf(call)));
        } catch (RuntimeException | OutOfMemoryError e) { // no thread can be started
            then.accept(unexpected(e));
        }
    }

    private CallResult resultOf(Call call) {
        try {
            return call.run();
        } catch (IOException e) {
            return CallResult.failed(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return CallResult.failed("the call was interrupted");
        } catch (RuntimeException | Error e) {
            return unexpected(e);
        }
    }

    private CallResult unexpected(Throwable failure) {
        threads.failed(name, failure);
        return CallResult.failed(FailureText.of(failure));
    }

    void cancel() {
        last.cancel(true);
        executor.getQueue().clear();
    }

    @Override
    public void close() {
        executor.shutdownNow();
        try {
            boolean unused = executor.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
