package io.arewealive.failover;

import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A distributed lock, which has at most one holder in the cluster. The lock is held until it is closed or expires.
 *
 * <pre>{@code
 * Optional<ClusterLock> acquired = awa.tryLock("migration", Duration.ofMinutes(5));
 * if (acquired.isPresent()) {
 *     try (ClusterLock lock = acquired.get()) {
 *         migrate(lock.token());
 *     }
 * }
 * }</pre>
 *
 * <p>The lock expires even if its holder is still working. Call {@link #extend} in time, or use {@link Failover#tryRun}, which renews the
 * lock automatically.
 *
 * <p>Implementations are thread-safe.
 */
public interface ClusterLock extends AutoCloseable {

    /** Returns the fencing token, which is greater than every previous holder's token. */
    long token();

    /** Returns whether the lock is still held, according to this node's clock. */
    boolean isHeld();

    /**
     * Extends the lock. The fencing token stays the same, and the lock is never shortened. Waits up to 5 s for the
     * cluster to confirm.
     *
     * @param atMost the new time until the lock expires, counted from now; 1 s to 100 years. To allow for clock drift,
     *     this node considers the lock held for 10% less
     * @return false if the lock is no longer held, or if the cluster did not confirm the extension. {@link #isHeld}
     *     then tells whether the lock is still held under its previous expiration time
     */
    boolean extend(Duration atMost);

    /**
     * Releases the lock after a delay, so that a node with a slightly different clock does not repeat the same work.
     * Returns immediately. A delay below 1 s releases the lock at once.
     */
    void closeAfter(Duration time);

    /**
     * Like {@link #closeAfter}, but also honors a delay below 1 s. In that case this node releases the lock itself
     * after the delay, and closing the node waits for the release. If the process crashes in the meantime, the lock
     * stays held until it expires.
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
