package io.arewealive.core.failover.jobs.rules;

import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import io.arewealive.core.failover.lease.rules.ShorterLease;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.Interruption;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongPredicate;

/** A run that this process has claimed successfully, until its end is recorded. */
final class LocalRun {

    final long token;
    final RenewedLease lease;

    private final ScheduledJob job;
    private final JobOptions options;
    private final RunTiming timing;
    private ScheduledRun run;
    private OptionalLong beganNanos = OptionalLong.empty();
    private boolean isLost;
    private Optional<Interruption> interruption = Optional.empty();
    private Optional<String> thrown = Optional.empty();

    /** The last renewal before the outage that has interrupted the run, until that outage is over. */
    private OptionalLong silentSinceNanos = OptionalLong.empty();

    private Optional<Duration> outage = Optional.empty();

    LocalRun(ScheduledJob job, ScheduledRun run, long token, RunTiming timing, long claimedNanos) {
        this.job = job;
        this.options = job.definition.options();
        this.run = run;
        this.token = token;
        this.timing = timing;
        this.lease = RenewedLease.granted(claimedNanos, RenewedLease.Margins.of(timing.tenure(), timing.renewal()));
    }

    ScheduledRun run() {
        return run;
    }

    boolean hasBegun() {
        return beganNanos.isPresent();
    }

    boolean hasEnded() {
        return run.state() != RunState.RUNNING;
    }

    /** Returns whether the lease was lost before the run could begin. */
    boolean isVoid() {
        return isLost && !hasBegun();
    }

    /** Returns the lease with the time that it would have on a node with this timing, if that is shorter and the run continues. */
    Optional<ShorterLease> leftBehind(LeaseTiming node) {
        Duration time =
                RunTiming.of(options, job.definition.times(), run.due(), node).timeToLive();
        return !hasEnded() && time.compareTo(timing.timeToLive()) < 0
                ? Optional.of(new ShorterLease(job.name, token, time))
                : Optional.empty();
    }

    void lose() {
        isLost = true;
    }

    void loseIfBegunAt(LongPredicate nanos) {
        isLost |= beganNanos.stream().anyMatch(nanos);
    }

    /** Begins or interrupts the run. After a claim that was confirmed late, it begins only when a renewal has been confirmed. */
    Optional<JobDecision> decide(long nowNanos) {
        if (!hasBegun() && !isLost && lease.isHeld(nowNanos + timing.lease().toNanos() / 2)) {
            beganNanos = OptionalLong.of(nowNanos);
            return Optional.of(
                    new JobDecision.Begin(job.name, run.due(), run.attempt().number(), token));
        }
        if (!hasBegun() || interruption.isPresent()) {
            return Optional.empty();
        }
        if (isLost || !lease.isHeld(nowNanos)) {
            interruption = Optional.of(Interruption.LEASE_LOST);
            silentSinceNanos = lease.isHeld(nowNanos) || lease.isGone()
                    ? OptionalLong.empty()
                    : OptionalLong.of(lease.confirmedNanos());
        } else if (nowNanos >= limitNanos()) {
            interruption = Optional.of(Interruption.TIME_LIMIT);
        } else if (nowNanos >= job.stopNanos.orElse(Long.MAX_VALUE)) {
            interruption = Optional.of(Interruption.STOPPED);
        }
        return interruption.map(cause -> new JobDecision.Interrupt(job.name, cause));
    }

    /** Returns when the time of the run is over. */
    long deadlineNanos() {
        return hasBegun() && interruption.isEmpty()
                ? Math.min(limitNanos(), job.stopNanos.orElse(Long.MAX_VALUE))
                : Long.MAX_VALUE;
    }

    private long limitNanos() {
        return options.timeLimit()
                .map(limit -> beganNanos.orElseThrow() + limit.toNanos())
                .orElse(Long.MAX_VALUE);
    }

    /** Returns whether the end of the run must not be recorded yet, because it states the length of the outage. */
    boolean isInOutage() {
        return silentSinceNanos.isPresent();
    }

    /** An outage is over when the cluster has renewed or ended the lease. */
    void updateOutage(boolean hasLease, long nowNanos) {
        if (isInOutage() && (!hasLease || lease.confirmedNanos() != silentSinceNanos.getAsLong())) {
            outage = Optional.of(Duration.ofNanos(nowNanos - silentSinceNanos.getAsLong()));
            silentSinceNanos = OptionalLong.empty();
            run.ended().ifPresent(time -> run = run.endedAs(failure(), run.attempt(), time));
        }
    }

    private Optional<String> failure() {
        return interruption
                .map(cause -> InterruptionAdvice.failure(cause, thrown, options, outage))
                .or(() -> thrown);
    }

    void ended(Optional<String> exception, Instant now) {
        thrown = exception;
        Attempt result = run.attempt().ended(options, interruption, thrown.isPresent(), !job.isRegistered, now);
        run = run.endedAs(failure(), result, now);
    }

    /** Its task was never called, so another node can run this due time even if the job runs at most once. */
    void declined(Instant now) {
        if (interruption.filter(cause -> cause != Interruption.STOPPED).isPresent()) {
            ended(Optional.empty(), now);
            return;
        }
        run = run.endedAs(
                Optional.of("the job was removed from this node before it started"),
                run.attempt().repeatedAt(Optional.of(now)),
                now);
    }
}
