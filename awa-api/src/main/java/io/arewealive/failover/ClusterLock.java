package io.arewealive.failover;

import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** A cluster-wide lock with at most one holder. It is held until it is closed or expires. Thread-safe. */
public interface ClusterLock extends AutoCloseable {

    /** Returns the fencing token: greater than that of every previous holder. */
    long token();

    /** Returns whether the lock is still held, by the clock of this node. */
    boolean isHeld();

    /**
     * Postpones the expiry of the lock. The fencing token stays the same, and a lock is never shortened. Waits up to 5 s for the cluster.
     *
     * @param atMost when the lock expires, counted from now; 1 s to 100 years. On this node it counts as held for 10 % less
     * @return false if the lock is no longer held, or if the cluster did not confirm the extension; {@link #isHeld} then reports whether
     *     the previous time still applies
     */
    default boolean extend(Duration atMost) {
        return false;
    }

    /**
     * Releases the lock after this time, so that nodes with different clocks do not repeat the same work. Returns immediately. A time below
     * 1 s releases the lock at once.
     */
    void closeAfter(Duration time);

    /**
     * Like {@link #closeAfter}, but also keeps the lock for a time below 1 s. This node then releases it, and closing the node waits for that. If the
     * process crashes meanwhile, the lock stays until it expires.
     */
    default void closeNotBefore(Duration time) {
        if (time.compareTo(Duration.ZERO) <= 0 || time.compareTo(KvWrite.MIN_LEASE) >= 0) {
            closeAfter(time);
        } else {
            CompletableFuture.delayedExecutor(time.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::close);
        }
    }

    /** Releases the lock. Idempotent. */
    @Override
    void close();
}
