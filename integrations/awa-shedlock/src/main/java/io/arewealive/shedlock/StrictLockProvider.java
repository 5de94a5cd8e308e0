package io.arewealive.shedlock;

import io.arewealive.failover.Failover;
import io.arewealive.failover.LockAttempt;
import java.util.Optional;
import net.javacrumbs.shedlock.core.ExtensibleLockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.core.SimpleLock;
import net.javacrumbs.shedlock.support.LockException;

/** Implements {@link AwaLockProvider#strict}. */
record StrictLockProvider(Failover failover) implements ExtensibleLockProvider {

    @Override
    public Optional<SimpleLock> lock(LockConfiguration requested) {
        return AwaLock.afterFirstJoin(failover, requested).flatMap(this::acquire);
    }

    private Optional<SimpleLock> acquire(LockConfiguration configuration) {
        LockAttempt attempt =
                failover.attemptLock(LockNames.of(configuration.getName()), AwaLock.leaseTime(configuration));
        if (attempt instanceof LockAttempt.Unavailable unavailable) {
            throw new LockException(
                    "AWA cannot acquire or check the lock " + configuration.getName() + ": " + unavailable.message());
        }
        return attempt.acquired().map(lock -> new AwaLock(lock, configuration));
    }
}
