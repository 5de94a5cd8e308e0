package io.arewealive.shedlock;

import io.arewealive.failover.Failover;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;

/**
 * Provides ShedLock with the locks of the AWA cluster that the service belongs to. Thread-safe.
 *
 * <p>A name that {@link Failover#isName} rejects is shortened and gets a hash. A {@code lockAtMostFor} below 1 s counts as 1 s; more than
 * 100 years causes an {@link IllegalArgumentException}. Without a quorum no lock is granted, and a warning is logged. The same applies to a lock
 * of more than 24 h while a node runs a version that does not support it.
 *
 * @param failover the result of {@code awa.failover()}
 */
public record AwaLockProvider(Failover failover) implements ExtensibleLockProvider {

    @Override
    public Optional<SimpleLock> lock(LockConfiguration configuration) {
        return failover.tryLock(LockNames.of(configuration.getName()), AwaLock.leaseTime(configuration))
                .map(lock -> new AwaLock(lock, configuration));
    }
}
