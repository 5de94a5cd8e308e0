package io.arewealive.junit;

import io.arewealive.Awa;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvWrite;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the lock and leadership leases of killed nodes, and revokes each lease when the test clock passes its expiry
 * time.
 *
 * <p>Advancing the test clock does not expire a lease by itself, because leases follow the monotonic clock. A test
 * cannot advance that clock, because every node would then appear to have been suspended. Revoking the leases early is
 * safe, because no running node relies on them. Not thread-safe.
 */
final class AbandonedLeases {

    private final Map<Long, Instant> expiries = new HashMap<>();

    /**
     * Records the leases of a node that has just crashed. Each lease gets its full duration, as if it had just been
     * renewed.
     */
    void add(String name, Awa crashed, Instant now) {
        crashed.keyValue().leases().stream()
                .filter(lease -> lease.owner().equals(KvKeys.ownAuthor(name)))
                .forEach(lease -> expiries.putIfAbsent(lease.lease(), now.plus(lease.timeToLive())));
    }

    /**
     * Revokes the expired leases. Returns false if a running node has a quorum but an expired lease could not be
     * revoked yet.
     */
    boolean expire(Instant now, Collection<Awa> running) {
        return running.stream()
                .filter(awa -> awa.status().quorum())
                .findFirst()
                .map(awa -> expire(now, awa.keyValue()))
                .orElse(true);
    }

    private boolean expire(Instant now, KeyValue store) {
        expiries.entrySet().removeIf(lease -> !lease.getValue().isAfter(now) && revoke(store, lease.getKey()));
        return expiries.values().stream().allMatch(expiry -> expiry.isAfter(now));
    }

    private static boolean revoke(KeyValue store, long lease) {
        Outcome outcome = store.write(store.newCommandId(), new KvWrite.Revoke(lease), KeyValue.DEFAULT_TIMEOUT);
        return outcome.isDone() || outcome.isRefused(Refusal.LEASE_GONE);
    }
}
