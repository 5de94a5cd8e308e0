package io.arewealive.core.failover.lock;

import io.arewealive.core.failover.lock.LockRecords.LockHolder;
import io.arewealive.failover.LockStatus;
import io.arewealive.internal.WorkNames;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A lock as operators see it.
 *
 * @param holder the name of the holder's node; empty, like {@code since}, if the record cannot be read
 * @param entry the lock's entry in the key-value store
 */
public record StoredLock(String name, Optional<String> holder, Optional<Instant> since, long token, KvEntry entry) {

    /** Returns all locks, sorted by name. Throws {@link io.arewealive.kv.ReadException} without a quorum. */
    public static List<LockStatus> all(KeyValue store, Duration timeout) {
        List<LockStatus> all = new ArrayList<>();
        String after = "";
        KvListing page;
        do {
            page = store.list(LockRecords.LOCKS.prefix(), after, KeyValue.MAX_RESULTS, Consistency.LINEAR, timeout)
                    .orElseThrow();
            for (String name : page.children()) {
                after = name;
                if (WorkNames.isOfLock(name)) {
                    // A local read is enough, because the linearizable listing above has brought the local copy up to
                    // date.
                    read(store, name, Consistency.LOCAL, timeout)
                            .ifPresent(
                                    lock -> all.add(new LockStatus(name, lock.holder(), lock.since(), lock.token())));
                }
            }
        } while (page.more());
        return all;
    }

    /** Returns a lock if it is held. Throws {@link io.arewealive.kv.ReadException} without a quorum. */
    public static Optional<StoredLock> find(KeyValue store, String name, Duration timeout) {
        return read(store, name, Consistency.LINEAR, timeout);
    }

    private static Optional<StoredLock> read(KeyValue store, String name, Consistency consistency, Duration timeout) {
        return store.get(LockRecords.LOCKS.key(name), consistency, timeout)
                .orElseThrow()
                .map(entry -> {
                    Optional<LockHolder> holder = LockRecords.LOCKS.find(name, entry.value());
                    long token = holder.map(LockHolder::token)
                            .orElse(OptionalLong.empty())
                            .orElse(entry.lease());
                    return new StoredLock(
                            name, holder.map(LockHolder::name), holder.map(LockHolder::since), token, entry);
                });
    }

    /** Returns the write that releases this lock. The write does not affect a later lock with the same name. */
    public KvWrite release() {
        return entry.lease() == 0
                ? new KvWrite.UnsetAtRevision(entry.key(), entry.revision())
                : new KvWrite.Revoke(entry.lease());
    }
}
