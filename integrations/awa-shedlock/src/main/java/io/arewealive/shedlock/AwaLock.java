package io.arewealive.shedlock;

import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Failover;
import io.arewealive.kv.KvWrite;
import io.arewealive.spi.ApplicationLifecycle;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import net.javacrumbs.shedlock.core.AbstractSimpleLock;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Adapts a held {@link ClusterLock} to ShedLock. ShedLock durations may be shorter than AWA's minimum lease, which is
 * then used instead.
 */
final class AwaLock extends AbstractSimpleLock {

    private final ClusterLock lock;

    AwaLock(ClusterLock lock, LockConfiguration configuration) {
        super(configuration);
        this.lock = lock;
    }

    /**
     * Waits until the node has joined its cluster for the first time, and returns the configuration with its deadlines
     * postponed by the time waited.
     *
     * <p>Returns empty if the lock was held at some point during the wait, so that ShedLock skips the task. Without the
     * wait, the caller would have found the lock taken and would also have skipped the task.
     */
    static Optional<LockConfiguration> afterFirstJoin(Failover failover, LockConfiguration configuration) {
        if (!(failover instanceof ApplicationLifecycle lifecycle)) {
            return Optional.of(configuration);
        }
        long startNanos = System.nanoTime();
        lifecycle.awaitFirstJoin();
        Duration waited = Duration.ofNanos(System.nanoTime() - startNanos).truncatedTo(ChronoUnit.MILLIS);
        Duration atLeast = configuration.getLockAtLeastFor();
        if (!waited.isZero() && lifecycle.wasLockedWithin(LockNames.of(configuration.getName()), waited, atLeast)) {
            return Optional.empty();
        }
        Duration atMost = configuration.getLockAtMostFor();
        Instant createdAt = configuration.getLockAtMostUntil().minus(atMost);
        return Optional.of(new LockConfiguration(createdAt.plus(waited), configuration.getName(), atMost, atLeast));
    }

    static Duration leaseTime(LockConfiguration configuration) {
        // Subtract the whole seconds that have passed since the configuration was created, because lockAtMostFor counts
        // from that time.
        Duration full = configuration.getLockAtMostFor();
        Duration elapsed = Duration.between(configuration.getLockAtMostUntil().minus(full), ClockProvider.now());
        Duration atMost = full.minusSeconds(Math.max(0, elapsed.toSeconds()));
        return atMost.compareTo(KvWrite.MIN_LEASE) < 0 ? KvWrite.MIN_LEASE : atMost;
    }

    @Override
    protected Optional<SimpleLock> doExtend(LockConfiguration extended) {
        return lock.extend(leaseTime(extended)) ? Optional.of(new AwaLock(lock, extended)) : Optional.empty();
    }

    @Override
    protected void doUnlock() {
        lock.closeNotBefore(Duration.between(ClockProvider.now(), lockConfiguration.getLockAtLeastUntil()));
    }
}
