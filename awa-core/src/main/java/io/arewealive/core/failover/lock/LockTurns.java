package io.arewealive.core.failover.lock;

import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** Wakes each caller that waits for a lock when it is its turn, and no other one. Thread-safe. */
final class LockTurns {
    private record Waiter(BooleanSupplier isTurn, CompletableFuture<Boolean> woken) {}

    private final CallerWaits waits;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    LockTurns(CallerWaits waits) {
        this.waits = waits;
    }

    /** Returns when the condition has been true, the time is over, or the node closes. */
    void await(BooleanSupplier isTurn, long nanos) throws InterruptedException {
        var waiter = new Waiter(isTurn, new CompletableFuture<>());
        waiters.add(waiter);
        try {
            wakeIfDue(waiter); // the change may have come before the registration
            waits.completes(waiter.woken(), Math.max(0, nanos));
        } finally {
            waiters.remove(waiter);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while waiting for a lock");
        }
    }

    /** Call after each change of the records or of the nodes. */
    void update() {
        waiters.forEach(this::wakeIfDue);
    }

    private void wakeIfDue(Waiter waiter) {
        if (isClosed || waiter.isTurn().getAsBoolean()) {
            waiter.woken().complete(true);
        }
    }

    boolean isEmpty() {
        return waiters.isEmpty();
    }

    void close() {
        isClosed = true;
        update();
    }
}
