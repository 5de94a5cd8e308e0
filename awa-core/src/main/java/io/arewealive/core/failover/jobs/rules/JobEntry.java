package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The records of one job. A revision is 0 if the record does not exist. If a record is empty although its revision is
 * not 0, the record is unreadable.
 *
 * @param times the stored schedule; empty if this node cannot evaluate it
 */
public record JobEntry(
        String name,
        Optional<StoredJob> job,
        long jobRevision,
        Optional<ScheduledRun> run,
        long runRevision,
        Optional<RunLease> lease,
        Optional<DueTimes> times) {
    /** Returns the entry of a job without records. */
    public static JobEntry absent(String name) {
        return new JobEntry(name, Optional.empty(), 0, Optional.empty(), 0, Optional.empty(), Optional.empty());
    }

    /**
     * Returns true if the job record and the run record are readable or absent. Otherwise the job does not run until an
     * operator deletes the unreadable record.
     */
    public boolean isReadable() {
        return (job.isPresent() || jobRevision == 0) && (run.isPresent() || runRevision == 0);
    }

    /**
     * Returns the job record, or a default for a job without one, such as a job that only older AWA versions have run.
     */
    public StoredJob jobOrDefault() {
        return job.orElseGet(() -> StoredJob.of(new JobDefinition(
                run.map(ScheduledRun::schedule).orElse(""), true, OptionalLong.empty(), OptionalLong.empty())));
    }

    /**
     * Returns the time up to which a schedule's runs count as done, so that only later due times need a run.
     *
     * <p>After a schedule change, the new schedule's due times from before the change also count as done. They were not
     * missed, because the job was still running on its previous schedule.
     *
     * @param registered when this node first knew the schedule; used if the job record has no start time for this
     *     schedule
     */
    Instant doneUntil(DueTimes due, Instant registered) {
        Instant since = job.filter(each -> DueTimes.isSame(each.definition().schedule(), due.text()))
                .flatMap(StoredJob::since)
                .orElse(registered);
        return run.map(last -> {
                    Instant done =
                            due.isFixedDelay() ? later(last.due(), last.ended().orElse(last.began())) : last.due();
                    return DueTimes.isSame(last.schedule(), due.text()) ? done : later(done, since);
                })
                .orElse(since);
    }

    /**
     * Returns the next run, which is the given scheduled run, a retry of the last run, or a run that an operator has
     * requested.
     */
    Optional<NextRun> next(Optional<NextRun> scheduled, Instant skippedUntil, Instant now) {
        Instant done = later(run.map(ScheduledRun::due).orElse(Instant.MIN), skippedUntil);
        return NextRun.choose(
                scheduled,
                run.filter(last -> last.state() != RunState.RUNNING)
                        .flatMap(last -> last.attempt().repetition(last.due())),
                job.flatMap(StoredJob::requested).filter(done::isBefore),
                job.filter(StoredJob::isPaused).isPresent(),
                now);
    }

    static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }
}
