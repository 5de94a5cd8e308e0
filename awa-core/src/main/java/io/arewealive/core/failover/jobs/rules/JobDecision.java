package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.JobRun;
import io.arewealive.internal.Interruption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** An action that the {@link ScheduleRules} request. Actions are executed in the order in which they are returned. */
public sealed interface JobDecision {
    /** How long a write may take. */
    Duration WRITE_TIMEOUT = Duration.ofSeconds(5);

    /** A write to the replicated store. It is applied only if the records on which it is based have not changed. */
    sealed interface Write extends JobDecision {
        /**
         * Identifies the write when its outcome is reported to {@link ScheduleRules#written}; 0 if the outcome is not
         * needed.
         */
        long number();
    }

    /** Claims a run: writes the run record and grants the run's lease. */
    record ClaimRun(long number, JobEntry entry, ScheduledRun run, String exitProofDigest, Duration lease)
            implements Write {}

    /** Renews the lease of a run. */
    record RenewRun(long number, long lease) implements Write {}

    /**
     * Replaces the run record, usually with the outcome and its event, and releases the run's lease unless {@code lease} is 0.
     */
    record EndRun(long number, JobEntry entry, JobEvents.End end, long lease) implements Write {

        /** Returns a write that only replaces the record, without an event and without releasing a lease. */
        static EndRun correcting(long number, JobEntry entry, ScheduledRun run) {
            return new EndRun(number, entry, new JobEvents.End(run, Optional.empty()), 0);
        }
    }

    /** Releases the lease of a run whose record has been deleted or replaced. */
    record ReleaseRun(long number, long lease) implements Write {}

    /** Writes the job record. */
    record StoreJob(long number, JobEntry entry, StoredJob job) implements Write {}

    /** Starts a run. Its completion must be reported to {@link ScheduleRules#ended}. */
    record Begin(String name, Instant due, int attempt, long token) implements JobDecision, JobRun {}

    /** Interrupts the run of a job. */
    record Interrupt(String name, Interruption cause) implements JobDecision {}

    /**
     * Reports when a job that this node has registered runs next. {@code next} is empty if the job is paused and no
     * requested run is pending.
     */
    record Announce(String name, String schedule, Optional<Instant> next) implements JobDecision {}

    /** Reports that the due times of a job cannot be determined. */
    record BrokenJob(String name, RuntimeException cause) implements JobDecision {}
}
