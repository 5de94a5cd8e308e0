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
    /** The revision that this node's last write replaces, until its outcome or a newer revision is known. */
    Optional<Long> writtenOver = Optional.empty();

    Optional<Long> notBeforeNanos = Optional.empty();
    /** Present from a claim until a run begins on this node. */
    Optional<Claim> claim = Optional.empty();

    Optional<LocalRun> localRun = Optional.empty();
    Optional<ScheduledRun> lastLocalRun = Optional.empty();
    boolean isAnnounced;

    /** How many jobs were evaluated together when this one became due; 0 until then. */
    int simultaneous;

    /** When to interrupt the run of a job that was removed from this node. */
    OptionalLong stopNanos = OptionalLong.empty();

    private Instant lastSeenDue = Instant.MIN;
    /** Since when the node of a run without a lease has not been online. */
    Optional<Long> absentSinceNanos = Optional.empty();

    /** See {@link ScheduleRules#enter}. */
    record Definition(DueTimes times, JobOptions options, JobDefinition stored, Instant since) {}

    /** The earliest time and the shortest lease of all claims that would replace one revision. Any of them may be the one that succeeds. */
    record Claim(long revision, long sentNanos, RunTiming timing) {}

    ScheduledJob(String name, Definition definition) {
        this.name = name;
        this.definition = definition;
    }

    void claimed(long revision, long nowNanos, RunTiming timing) {
        Claim first = claim.filter(each -> each.revision() == revision).orElse(new Claim(revision, nowNanos, timing));
        boolean isShorter = timing.lease().compareTo(first.timing().lease()) < 0;
        claim = Optional.of(isShorter ? new Claim(revision, first.sentNanos(), timing) : first);
    }

    /** Remembers a run, in case its record is deleted. That of a wrong clock does not count. */
    void observed(ScheduledRun run, Instant now) {
        if (run.due().isBefore(now.plus(Duration.ofMinutes(1)))) {
            lastSeenDue = run.due();
        }
    }

    /** Returns from when due times count if the records do not tell. */
    Instant since() {
        return JobEntry.later(definition.since(), lastSeenDue);
    }

    /** Removes the job from this node. A second call does not extend the time of its run. */
    void withdraw(Optional<Duration> stopTimeout, long nowNanos) {
        isRegistered = false;
        if (stopNanos.isEmpty() && stopTimeout.isPresent()) {
            stopNanos = OptionalLong.of(nowNanos + stopTimeout.get().toNanos());
        }
    }
}
