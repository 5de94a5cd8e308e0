package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.JobOptions;
import io.arewealive.internal.DueTimes;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;

/** The state of one scheduled job on this node. */
final class ScheduledJob {

    final String name;
    Definition definition;
    boolean isRegistered = true;
    /**
     * The revision that the run record had before this node's last write. That write counts as pending until its
     * outcome arrives, or until this node sees a newer revision of the run record.
     */
    Optional<Long> writtenOver = Optional.empty();

    Optional<Long> notBeforeNanos = Optional.empty();
    /** Present from when this node sends a claim until the run starts. */
    Optional<Claim> claim = Optional.empty();

    Optional<LocalRun> localRun = Optional.empty();
    Optional<ScheduledRun> lastLocalRun = Optional.empty();
    boolean isAnnounced;

    /** The number of jobs that were evaluated together when this job became due; 0 while the job is not due. */
    int simultaneous;

    /** When to interrupt the run of a job that was removed from this node. */
    OptionalLong stopNanos = OptionalLong.empty();

    private Optional<Claimable> claimable = Optional.empty();

    private Instant lastSeenDue = Instant.MIN;
    /**
     * When this node first saw that the node of a run in progress is not online. Used only for a run without a lease.
     */
    Optional<Long> absentSinceNanos = Optional.empty();

    /** The registration of a job; see {@link ScheduleRules#enter}. */
    record Definition(DueTimes times, JobOptions options, JobDefinition stored, Instant since) {}

    /**
     * The claims that were sent for one revision of the run record. Any of these claims may be the one that succeeds,
     * so this record assumes the worst case: the earliest send time and the shortest lease.
     */
    record Claim(long revision, long sentNanos, RunTiming timing) {}

    /** A run that this node could have claimed since the given time. */
    private record Claimable(long revision, Instant due, Instant since) {}

    ScheduledJob(String name, Definition definition) {
        this.name = name;
        this.definition = definition;
    }

    /** Records that a run can be claimed, and returns when this method was first called for that run. */
    Instant claimableSince(long revision, Instant due, Instant now) {
        claimable = claimable
                .filter(known -> known.revision() == revision
                        && known.due().equals(due)
                        && !known.since().isAfter(now))
                .or(() -> Optional.of(new Claimable(revision, due, now)));
        return claimable.orElseThrow().since();
    }

    void claimed(long revision, long nowNanos, RunTiming timing) {
        Claim first = claim.filter(each -> each.revision() == revision).orElse(new Claim(revision, nowNanos, timing));
        boolean isShorter = timing.lease().compareTo(first.timing().lease()) < 0;
        claim = Optional.of(isShorter ? new Claim(revision, first.sentNanos(), timing) : first);
    }

    /**
     * Remembers the due time of a run, in case the run record is deleted. A due time that is a minute or more in the
     * future is ignored, because it comes from a wrong clock.
     */
    void observed(ScheduledRun run, Instant now) {
        if (run.due().isBefore(now.plus(Duration.ofMinutes(1)))) {
            lastSeenDue = run.due();
        }
    }

    /** Returns the time from which due times count if the records provide no such time. */
    Instant since() {
        return JobEntry.later(definition.since(), lastSeenDue);
    }

    /** Removes the job from this node. A second call does not extend the stop timeout of its run. */
    void withdraw(Optional<Duration> stopTimeout, long nowNanos) {
        isRegistered = false;
        if (stopNanos.isEmpty() && stopTimeout.isPresent()) {
            stopNanos = OptionalLong.of(nowNanos + stopTimeout.get().toNanos());
        }
    }
}
