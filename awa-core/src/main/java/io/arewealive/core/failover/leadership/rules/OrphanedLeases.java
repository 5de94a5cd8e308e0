package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.base.values.BoundedMap;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds leases that are still held by processes that have exited, so that the leases can be released before they
 * expire.
 *
 * <p>A process counts as exited only if the secret behind the digest in its holder record is known. A closed or refused
 * connection is not enough, because a firewall can cause both while the process is still running.
 */
final class OrphanedLeases {

    private static final int MAX_ENDED_PROCESSES = 256;
    /**
     * The time before a release is retried. It must exceed the duration of a write, or the same lease would be released
     * twice.
     */
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private final Set<String> ended = BoundedMap.set(MAX_ENDED_PROCESSES);
    /** When this node first saw each lease as orphaned. */
    private Map<Long, Long> firstSeenNanosByLease = Map.of();

    /**
     * When this node last requested the release of each lease. The request is repeated because it may have failed.
     * Waiting for the lease to expire instead would not work for a {@linkplain LeadershipRules#freeze frozen}
     * leadership, whose lease does not expire soon.
     */
    private final Map<Long, Long> handled = new HashMap<>();

    /** A lease of an exited process, and when this node first saw the lease as orphaned. */
    record OrphanedLease(HeldLease held, long firstSeenNanos) {}

    /**
     * Records that the process with this exit proof digest has exited. The digest is remembered even if the process
     * holds no lease now, because a claim that the process sent earlier may still succeed.
     */
    void ended(String seal) {
        ended.add(seal);
    }

    /** Returns the leases to release now, keyed by leadership name. */
    SortedMap<String, OrphanedLease> findReleasable(ClusterSnapshot snapshot, long nowNanos) {
        SortedMap<String, OrphanedLease> left = new TreeMap<>();
        if (ended.isEmpty() || !snapshot.complete()) {
            return left;
        }
        Map<Long, Long> found = new HashMap<>();
        snapshot.leadershipStates()
                .forEach((name, state) -> state.held()
                        .filter(held -> ended.contains(held.holder().exitProofDigest()))
                        .ifPresent(held -> {
                            long since = firstSeenNanosByLease.getOrDefault(held.lease(), nowNanos);
                            found.put(held.lease(), since);
                            if (nowNanos - handled.getOrDefault(held.lease(), nowNanos - RETRY_NANOS) >= RETRY_NANOS) {
                                left.put(name, new OrphanedLease(held, since));
                            }
                        }));
        firstSeenNanosByLease = found;
        handled.keySet().retainAll(found.keySet());
        return left;
    }

    /**
     * Records that the release of a lease was requested, so that it is not requested again for {@link #RETRY_NANOS}.
     */
    void handled(HeldLease held, long nowNanos) {
        handled.put(held.lease(), nowNanos);
    }
}
