package io.arewealive.core.failover.lock;

import io.arewealive.command.Outcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/** The blocking operations of a thread that uses a lock. Simulations override them to wait in virtual time. */
public class CallerWaits {
    /** Starts a write, and waits for its outcome, which arrives within its timeout. */
    Outcome outcomeOf(Consumer<Consumer<Outcome>> write) {
        var reply = new CompletableFuture<Outcome>();
        write.accept(reply::complete);
        return reply.join();
    }

    /** Waits for a future, and returns true if it completed normally within the given time. */
    boolean completes(CompletableFuture<?> future, long nanos) {
        try {
            future.get(nanos, TimeUnit.NANOSECONDS);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException | TimeoutException e) {
            return false;
        }
    }

    void sleep(long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.sleep(nanos);
    }
}
