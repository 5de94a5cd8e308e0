package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An action that the rules request. Actions are executed in the order in which they are returned. */
public sealed interface LeadershipDecision {

    /** A write to the replicated store. Its outcome is reported to {@link LeadershipRules#written}. */
    sealed interface Write extends LeadershipDecision {
        /** Identifies the write when its outcome is reported. */
        long number();

        /** How long the write may take. */
        Duration timeout();
    }

    /**
     * Claims a vacant leadership with a lease of the given duration. If an exited process still holds the leadership
     * ({@code left}), the same write revokes that process's lease.
     */
    record Claim(
            long number, Duration timeout, String name, LeaderRecord holder, Duration lease, Optional<HeldLease> left)
            implements Write {}

    /** Makes several independent claims in one write. Its outcome does not say which of them succeeded. */
    record ClaimEach(long number, Duration timeout, List<Claim> claims) implements Write {

        /** Copies the list. */
        public ClaimEach {
            claims = List.copyOf(claims);
        }
    }

    /** Renews leases. */
    record Renew(long number, Duration timeout, List<Long> leases) implements Write {
        /** Copies the list. */
        public Renew {
            leases = List.copyOf(leases);
        }
    }

    /**
     * Releases a lease. If {@code last} is present, the holder record is first updated with the reason, so that the
     * next leader knows the reason.
     */
    record Release(long number, Duration timeout, String name, long lease, Optional<HeldLease> last) implements Write {}

    /** Changes the duration of the lease to match a new timing, if the holder record still has the given revision. */
    record ChangeLease(long number, Duration timeout, String name, long revision, LeaseTiming timing, Duration lease)
            implements Write {}

    /** Replaces the holder record, if it still has the revision in {@code held}. */
    record Update(long number, Duration timeout, String name, HeldLease held) implements Write {}

    /** Creates or updates this node's candidate records, keyed by leadership name. */
    record Enter(long number, Duration timeout, SortedMap<String, Candidate> candidacies) implements Write {}

    /** Deletes this node's candidate records, keyed by leadership name. */
    record Withdraw(long number, Duration timeout, SortedMap<String, Candidate> candidacies) implements Write {}

    /**
     * This node is the leader until {@code untilNanos} on its monotonic clock, unless a later decision changes that.
     */
    record Lead(String name, long token, long untilNanos, LeaderRecord holder) implements LeadershipDecision {}

    /**
     * Announces that this node is no longer the leader. The caller must notify this node's listeners and tasks, and
     * call {@link LeadershipRules#stopped} once all of them have stopped.
     */
    record Stop(String name, long token, String why, boolean isResignation) implements LeadershipDecision {}
}
