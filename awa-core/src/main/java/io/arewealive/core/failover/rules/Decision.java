package io.arewealive.core.failover.rules;

import io.arewealive.core.failover.rules.ClusterSnapshot.HeldLease;
import io.arewealive.failover.JobRun;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** An action that the rules request. Actions are executed in the order in which they are returned. */
public sealed interface Decision {

    /** A write to the replicated store. Its outcome is reported to {@link LeadershipRules#written} or {@link ScheduleRules#written}. */
    sealed interface Write extends Decision {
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

    /** Creates or updates the candidacy of this node. */
    record Enter(long number, Duration timeout, String name, Candidate candidate) implements Write {}

    /** Deletes the candidacy of this node. */
    record Withdraw(long number, Duration timeout, String name, Candidate candidate) implements Write {}

    /** A write of the {@link ScheduleRules}. */
    sealed interface JobWrite extends Write {}

    /** Records a run and grants its lease, if no run of the job has a lease and the last one has this revision; 0 if there is none. */
    record ClaimRun(
            long number,
            Duration timeout,
            String name,
            ScheduledRun run,
            long revision,
            String exitProofDigest,
            Duration lease)
            implements JobWrite {}

    /** Renews the lease of a run. */
    record RenewRun(long number, Duration timeout, long lease) implements JobWrite {}

    /** Records the outcome of a run if its record has this revision, and releases its lease unless that is 0. */
    record EndRun(long number, Duration timeout, String name, ScheduledRun run, long revision, long lease)
            implements JobWrite {}

    /** Releases the lease of a run whose record has been deleted or replaced. */
    record ReleaseRun(long number, Duration timeout, long lease) implements JobWrite {}

    /** Runs a job for this due time. The end is reported to {@link ScheduleRules#ended}. */
    record Begin(String name, Instant due, long token) implements Decision, JobRun {}

    /** Interrupts the run of a job, because it has lost its lease. */
    record Interrupt(String name) implements Decision {}

    /** Reports that the due times of a job cannot be determined. */
    record BrokenJob(String name, RuntimeException cause) implements Decision {}

    /** This node is the leader until this time of its monotonic clock, unless a later decision changes that. */
    record Lead(String name, long token, long untilNanos, LeaderRecord holder) implements Decision {}

    /**
     * This node is no longer the leader. {@link LeadershipRules#stopped} must be called when everything on this node has been notified and
     * has stopped.
     */
    record Stop(String name, long token, String why) implements Decision {}
}
