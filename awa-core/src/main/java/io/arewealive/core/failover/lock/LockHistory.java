package io.arewealive.core.failover.lock;

import io.arewealive.kv.KvChange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * The recent changes of one lock.
 *
 * @param name the name of the lock
 * @param changes the changes of its key
 */
record LockHistory(String name, List<KvChange> changes) {

    /**
     * Returns true if the lock was held at or after the given time, assuming that each holder keeps the lock for
     * {@code atLeast}.
     */
    boolean wasHeldSince(Instant start, Duration atLeast) {
        Instant earliestGrant = start.minus(atLeast);
        return changes.stream().anyMatch(change -> isUsedSince(change, start) || isGrantedSince(change, earliestGrant));
    }

    /**
     * Returns true if a change shows that the lock was in use at or after the given time. Lease expirations are
     * ignored, because they may be recorded late. After an outage of all nodes, an expiration is recorded long after
     * the lock was due to expire.
     */
    private static boolean isUsedSince(KvChange change, Instant start) {
        return change.cause() != KvChange.Cause.LEASE_EXPIRED && !change.time().isBefore(start);
    }

    private boolean isGrantedSince(KvChange change, Instant start) {
        return change.value()
                .flatMap(value -> LockRecords.LOCKS.find(name, value))
                .filter(holder -> !holder.since().isBefore(start))
                .isPresent();
    }
}
