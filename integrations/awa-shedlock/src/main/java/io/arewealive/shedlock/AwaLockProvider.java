package io.arewealive.shedlock;

import io.arewealive.failover.Failover;
import io.arewealive.spi.ApplicationLifecycle;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * A ShedLock lock provider that stores its locks in an AWA cluster. Thread-safe.
 *
 * <pre>{@code
 * LockProvider provider = AwaLockProvider.strict(awa.failover());
 * }</pre>
 *
 * <p>Prefer {@link #strict}, which throws an exception if the cluster cannot decide whether to grant a lock. A provider
 * that is created with the constructor logs a warning and returns an empty result instead, so ShedLock skips the task
 * as if another instance were running it. The cluster cannot decide if it has no quorum. It also cannot decide on a
 * lock of more than 24 h while any node runs a version that does not support such locks.
 *
 * <p>At startup, both providers {@linkplain ApplicationLifecycle#awaitFirstJoin wait for the node to join its cluster}. That wait
 * does not count toward {@code lockAtMostFor} or {@code lockAtLeastFor}. If another instance has held the lock during
 * the wait, the result is empty.
 *
 * <p>If {@link Failover#isName} rejects a lock name, the provider uses a shortened name with a hash instead. A
 * {@code lockAtMostFor} below 1 s counts as 1 s; more than 100 years causes an {@link IllegalArgumentException}.
 *
 * @param failover the result of {@code awa.failover()}
 */
public record AwaLockProvider(Failover failover) implements ExtensibleLockProvider {

    /**
     * Returns a provider that throws ShedLock's {@code LockException} if the cluster cannot decide whether to grant a
     * lock, for example without a quorum. ShedLock's JDBC provider does the same when its database is down. With this
     * provider, an empty result always means that the lock was held elsewhere.
     *
     * @param failover the result of {@code awa.failover()}
     */
    public static ExtensibleLockProvider strict(Failover failover) {
        return new StrictLockProvider(failover);
    }

    @Override
    public Optional<SimpleLock> lock(LockConfiguration requested) {
        return AwaLock.afterFirstJoin(failover, requested).flatMap(this::acquire);
    }

    private Optional<SimpleLock> acquire(LockConfiguration configuration) {
        return failover.tryLock(LockNames.of(configuration.getName()), AwaLock.leaseTime(configuration))
                .map(lock -> new AwaLock(lock, configuration));
    }
}
