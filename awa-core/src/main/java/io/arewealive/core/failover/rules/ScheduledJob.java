package io.arewealive.core.failover.rules;

import io.arewealive.failover.JobOptions;
import java.time.Instant;
import java.util.Optional;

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
    Instant lastLocalDue = Instant.MIN;
    /** Since when the node of a run without a lease has not been online. */
    Optional<Long> absentSinceNanos = Optional.empty();

    /** See {@link ScheduleRules#enter}. */
    record Definition(String schedule, DueTimes times, boolean makesUp, JobOptions options, Instant since) {}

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

    /**
     * Returns the last due time. After a change of the schedule, due times before the change do not count as missed: the job ran by the
     * former schedule.
     */
    Instant lastDue(ScheduledRun run) {
        return run.schedule().equals(definition.schedule()) || run.due().isAfter(definition.since())
                ? run.due()
                : definition.since();
    }
}
