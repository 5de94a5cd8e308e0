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

/** The state of a run from its successful claim by this process until its outcome is recorded. */
final class LocalRun {

    /**
     * A run is stored with the time of its claim. If it starts much later, as after a database outage, that time is
     * corrected, so that the run does not count as hanging.
     */
    private static final Duration MAX_START_DELAY = JobHealth.TOLERANCE.dividedBy(2);

    final long token;
    final RenewedLease lease;

    private final ScheduledJob job;
    private final JobOptions options;
    private final RunTiming timing;
    private ScheduledRun run;
    private OptionalLong beganNanos = OptionalLong.empty();
    private boolean isLost;
    private boolean isWithdrawn;
    private Optional<Interruption> interruption = Optional.empty();
    private Optional<String> thrown = Optional.empty();

    /**
     * The start of the outage that interrupted the run. An outage is a period in which no lease renewal is confirmed.
     * It counts from when the last confirmed renewal was sent. Empty if no outage has interrupted the run, or if the
     * outage is over.
     */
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

    /** Returns true if the lease was lost before the run could start. */
    boolean isVoid() {
        return isLost && !hasBegun();
    }

    /**
     * Returns a shorter lease for an unfinished run that a closing node leaves behind. Its duration is computed from
     * the given lease timing. Returns empty if the run has finished, or if the result would not be shorter than the
     * current lease.
     */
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

    /** Records that the application has interrupted the run by closing the job's registration. */
    void withdraw() {
        isWithdrawn = true;
    }

    void loseIfBegunAt(LongPredicate nanos) {
        isLost |= beganNanos.stream().anyMatch(nanos);
    }

    /**
     * Returns the decision to start or interrupt the run, if one is due. If the claim was confirmed late, the run
     * starts only after a renewal has been confirmed.
     */
    Optional<JobDecision> decide(long nowNanos, Instant wall) {
        if (!hasBegun() && !isLost && lease.isHeld(nowNanos + timing.lease().toNanos() / 2)) {
            beganNanos = OptionalLong.of(nowNanos);
            run = isStale(run, wall) ? run.begunAt(wall) : run;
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

    /** Returns true if the stored run still has the time of a claim that was confirmed late. */
    boolean hasBegunLongAfter(ScheduledRun stored) {
        return isStale(stored, run.began());
    }

    private static boolean isStale(ScheduledRun claimed, Instant start) {
        return claimed.began().plus(MAX_START_DELAY).isBefore(start);
    }

    /** Returns when the run must be interrupted because of its time limit or its stop timeout. */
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

    /**
     * Returns true if the run was interrupted because its lease renewals were not confirmed, and this outage is not
     * over yet. The run's outcome must not be recorded during the outage, because the outcome message states how long
     * the outage lasted.
     */
    boolean isInOutage() {
        return silentSinceNanos.isPresent();
    }

    /** Records the length of the outage once it is over, which is when the cluster has renewed or removed the lease. */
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
                .or(() -> isWithdrawn ? Optional.of(InterruptionAdvice.withdrawal(thrown)) : thrown);
    }

    void ended(Optional<String> exception, Instant now) {
        thrown = exception;
        Attempt result = run.attempt().ended(options, interruption, thrown.isPresent(), !job.isRegistered, now);
        run = run.endedAs(failure(), result, now);
        if (isWithdrawn && interruption.isEmpty()) {
            run = run.withdrawn();
        }
    }

    /**
     * Finishes a run whose task was never called. Another node may then take the run over, even if the job is set to
     * run at most once.
     *
     * <p>A run that has lost its lease or exceeded its time limit is an exception. Such a run finishes like any other
     * interrupted run, even though its task was never called.
     */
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
