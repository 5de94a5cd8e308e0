package io.arewealive.core.failover.lock;

import io.arewealive.kv.KvChange;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.BooleanSupplier;

/** Wakes a caller that is waiting for a lock when its turn may have come. Thread-safe. */
final class LockTurns {
    private record Waiter(String lock, long place, BooleanSupplier isTurn, CompletableFuture<Boolean> woken) {}

    private final CallerWaits waits;
    private final Queue<Waiter> waiters = new ConcurrentLinkedQueue<>();
    private volatile boolean isClosed;

    LockTurns(CallerWaits waits) {
        this.waits = waits;
    }

    /**
     * Blocks until the condition may be true, the time has elapsed, or the node closes.
     *
     * @param place the caller's position among the callers that wait for this lock
     */
    void await(String lock, long place, BooleanSupplier isTurn, long nanos) throws InterruptedException {
        var waiter = new Waiter(lock, place, isTurn, new CompletableFuture<>());
        waiters.add(waiter);
        try {
            // Check the condition once now. It may have become true before this waiter was added, and then no later
            // change would wake the waiter.
            wakeIfDue(waiter);
            waits.completes(waiter.woken(), Math.max(0, nanos));
        } finally {
            waiters.remove(waiter);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("interrupted while waiting for a lock");
        }
    }

    /**
     * Wakes the first waiter of each lock that these changes may have made available. A waiter can get its turn only
     * when the lock's key or a place in the lock's queue is deleted. No waiter is woken if a later change in the list
     * acquires the lock again.
     *
     * <p>Called on the node's event loop, which must not read records.
     */
    void changed(List<KvChange> changes) {
        if (waiters.isEmpty()) {
            return;
        }
        Set<String> locks = new HashSet<>();
        for (KvChange change : changes) {
            Optional<String> lock = LockRecords.LOCKS.nameIn(change.key());
            if (change.value().isEmpty()) {
                lock.or(() -> LockQueue.lockOf(change.key())).ifPresent(locks::add);
            } else {
                lock.ifPresent(locks::remove);
            }
        }
        locks.forEach(lock -> waiters.stream()
                .filter(waiter -> waiter.lock().equals(lock))
                .min(Comparator.comparingLong(Waiter::place))
                .ifPresent(waiter -> waiter.woken().complete(true)));
    }

    /**
     * Wakes the callers whose turn has come. Must be called after every change of the records or the nodes, in addition
     * to {@link #changed}.
     */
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
