package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/** An action that the rules request. Actions are executed in the order in which they are returned. */
public sealed interface LeadershipDecision {

    /** A write to the replicated store. Its outcome is reported to {@link LeadershipRules#written} . */
    sealed interface Write extends LeadershipDecision {
        /** Identifies the write when its outcome is reported. */
        long number();

        /** How long the write may take. */
        Duration timeout();
    }

    /**
     * Claims a vacant leadership with a lease of this duration. If a process that has ended still holds it, the same write revokes the
     * lease of that process.
     */
    record Claim(
            long number, Duration timeout, String name, LeaderRecord holder, Duration lease, Optional<HeldLease> left)
            implements Write {}

    /** Renews leases. */
    record Renew(long number, Duration timeout, List<Long> leases) implements Write {
        /** Copies the list. */
        public Renew {
            leases = List.copyOf(leases);
        }
    }

    /**
     * Releases a lease. The holder's record is first updated with the reason, if {@code last} is present, so that the next leader knows it.
     */
    record Release(long number, Duration timeout, String name, long lease, Optional<HeldLease> last) implements Write {}

    /** Gives the lease the duration for a new timing, if the record of the holder still has this revision. */
    record ChangeLease(long number, Duration timeout, String name, long revision, LeaseTiming timing, Duration lease)
            implements Write {}

    /** Replaces the record of the holder, if it still has the revision in {@code held}. */
    record Update(long number, Duration timeout, String name, HeldLease held) implements Write {}

    /** Creates or updates candidacies of this node, by leadership. */
    record Enter(long number, Duration timeout, SortedMap<String, Candidate> candidacies) implements Write {}

    /** Deletes candidacies of this node, by leadership. */
    record Withdraw(long number, Duration timeout, SortedMap<String, Candidate> candidacies) implements Write {}

    /** This node is the leader until this time of its monotonic clock, unless a later decision changes that. */
    record Lead(String name, long token, long untilNanos, LeaderRecord holder) implements LeadershipDecision {}

    /**
     * This node is no longer the leader. {@link LeadershipRules#stopped} must be called when everything on this node has been notified and
     * has stopped.
     */
    record Stop(String name, long token, String why, boolean isResignation) implements LeadershipDecision {}
}
