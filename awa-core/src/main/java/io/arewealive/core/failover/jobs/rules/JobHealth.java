package io.arewealive.core.failover.jobs.rules;

import io.arewealive.failover.JobState;
import io.arewealive.failover.JobStatus;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.NextRun;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Determines the state of a job from its records, on any node. */
public record JobHealth(JobSnapshot snapshot, JobEntry entry, QueueProgress queues, Instant now) {
    /** How late a run may start, and how long it may exceed its time limit, before it counts as overdue or hanging. */
    static final Duration TOLERANCE = Duration.ofSeconds(10);

    private static final Duration MAX_OVERRUN = Duration.ofMinutes(1);
    private static final int MAX_OVERRUN_DUE_TIMES = 10;
    private static final Duration MAX_OVERRUN_OF_DELAY = Duration.ofHours(1);

    /** Returns the status of the job. */
    public JobStatus status() {
        try {
            return entry.isReadable() ? evaluate() : status(JobState.UNKNOWN, Optional.empty(), Optional.empty());
        } catch (ArithmeticException | DateTimeException e) { // a stored time is out of range
            return new JobStatus(
                    entry.name(),
                    definition().schedule(),
                    JobState.UNKNOWN,
                    snapshot.nodesOf(entry),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    /**
     * The latest failure of a job that has not succeeded since.
     *
     * @param isLost whether the outcome of the failed run is unknown
     */
    public record Failure(boolean isLost, String text) {}

    /**
     * Returns the latest failure if no run has succeeded since and the job is not paused. The failure has a generic
     * text if the run history was dropped to save space.
     */
    public Optional<Failure> unresolvedFailure() {
        return entry.run()
                .filter(run ->
                        run.failingSince().isPresent() && !entry.jobOrDefault().isPaused())
                .map(run -> run.history(entry.name()).runs().stream()
                        .filter(each -> each.outcome() != RunState.RUNNING)
                        .findFirst()
                        .map(last -> new Failure(
                                last.outcome() == RunState.UNKNOWN,
                                ScheduledRun.describeFailure(last.outcome(), last.node(), last.message())))
                        .orElseGet(() -> new Failure(false, "its last run did not succeed")));
    }

    private JobStatus evaluate() {
        Optional<ScheduledRun> run = snapshot.observedRun(entry);
        JobState state = run.map(ScheduledRun::jobState).orElse(JobState.WAITING);
        Optional<String> problem = run.flatMap(ScheduledRun::problem);
        Optional<Instant> next = next();
        Optional<Instant> missed = next.filter(this::isOverdue);
        if (!snapshot.quorum() && (missed.isPresent() || entry.lease().isPresent())) {
            return status(JobState.UNKNOWN, next, Optional.empty());
        }
        if (state == JobState.RUNNING) {
            Optional<String> hang = run.filter(each -> hangs(entry, each, now))
                    .map(each -> "the current run has not finished: " + each.name() + " started it at "
                            + each.began().truncatedTo(ChronoUnit.SECONDS));
            boolean dependsOnEnd = entry.times().filter(DueTimes::isFixedDelay).isPresent();
            return status(
                    hang.isPresent() ? JobState.HANGING : state,
                    dependsOnEnd ? Optional.empty() : next,
                    hang.or(() -> unresolvedFailure().map(Failure::text)));
        }
        if (snapshot.nodesOf(entry).isEmpty()) {
            return status(JobState.UNREGISTERED, Optional.empty(), problem);
        }
        if (missed.isPresent() && entry.job().isPresent() && !queues.advances(entry)) {
            String cause = causeOfDelay();
            return status(
                    JobState.OVERDUE,
                    next,
                    missed.map(time -> "a run has not started" + cause + " (due at " + time + ")"));
        }
        if (entry.jobOrDefault().isPaused()) {
            return status(JobState.PAUSED, next, problem);
        }
        Optional<String> skipped = skippedDue()
                .map(due ->
                        "a run is skipped: an instance whose data is missing may have started it (due at " + due + ")");
        if (skipped.isPresent()) {
            return status(JobState.LOST, next, skipped);
        }
        // Without a quorum, this node can neither start the next run nor learn of a run on another node.
        return status(state == JobState.WAITING && !snapshot.quorum() ? JobState.UNKNOWN : state, next, problem);
    }

    private JobStatus status(JobState state, Optional<Instant> next, Optional<String> problem) {
        Optional<Instant> success =
                entry.run().flatMap(run -> run.history(entry.name()).lastSuccess());
        return new JobStatus(
                entry.name(), definition().schedule(), state, snapshot.nodesOf(entry), next, success, problem);
    }

    private String causeOfDelay() {
        if (!canRun()) {
            return ": no instance that has the job is online";
        }
        return queues.isQueued(entry) ? ": it is queued behind runs that have not finished (awa.jobs.max-running)" : "";
    }

    private JobDefinition definition() {
        return entry.jobOrDefault().definition();
    }

    private boolean canRun() {
        return snapshot.quorum() && entry.jobOrDefault().nodes().stream().anyMatch(snapshot::isOnline);
    }

    /**
     * Returns the time of the next run.
     *
     * <p>For a job that skips missed runs, the result is normally not a missed due time. There are two exceptions.
     * While no node can run the job, the missed due time is returned so that the job stays overdue. The missed due time
     * is also returned while the job waits in a {@link RunQueue}.
     */
    private Optional<Instant> next() {
        Optional<NextRun> scheduled = entry.times()
                .map(times -> NextRun.scheduled(
                        times,
                        definition().catchesUp() || !canRun() || queues.isQueued(entry),
                        snapshot.withSkipped(times, entry.doneUntil(times, now)),
                        now));
        return entry.next(scheduled, snapshot.skippedUntil(), now).map(NextRun::at);
    }

    private boolean isOverdue(Instant due) {
        Instant possible =
                JobEntry.later(due, entry.run().flatMap(ScheduledRun::ended).orElse(due));
        return entry.lease().isEmpty() && possible.plus(TOLERANCE).isBefore(now);
    }

    /** Returns true if a run counts as hanging when it is still in progress at the given time. */
    static boolean hangs(JobEntry entry, ScheduledRun run, Instant now) {
        OptionalLong limit = entry.jobOrDefault().definition().timeLimitMillis();
        return limit.isPresent()
                ? run.began().plusMillis(limit.getAsLong()).plus(TOLERANCE).isBefore(now)
                : entry.times()
                        .filter(times -> overruns(times, times.after(run.began()), now))
                        .isPresent();
    }

    private static boolean overruns(DueTimes times, Instant nextDue, Instant now) {
        if (times.isFixedDelay()) {
            return nextDue.plus(MAX_OVERRUN_OF_DELAY).isBefore(now);
        }
        return nextDue.plus(MAX_OVERRUN).isBefore(now)
                || Stream.iterate(nextDue, times::after)
                        .limit(MAX_OVERRUN_DUE_TIMES)
                        .allMatch(now::isAfter);
    }

    /**
     * Returns the due time of a run that was skipped because the cluster recovered from the loss of its quorum. Two
     * kinds of runs are reported, in this order of precedence:
     *
     * <ol>
     *   <li>A scheduled run of a job that catches up on missed runs. It is not reported if a later run is due within a
     *       minute.
     *   <li>A run that an operator has requested.
     * </ol>
     */
    private Optional<Instant> skippedDue() {
        return entry.times()
                .filter(times ->
                        definition().catchesUp() && entry.doneUntil(times, now).isBefore(snapshot.skippedUntil()))
                .filter(times -> times.after(snapshot.skippedUntil()).isAfter(now.plus(MAX_OVERRUN)))
                .map(times -> times.after(entry.doneUntil(times, now)))
                .filter(this::isSkipped)
                .or(() -> entry.job().flatMap(StoredJob::requested).filter(this::isSkipped));
    }

    private boolean isSkipped(Instant due) {
        return !due.isAfter(snapshot.skippedUntil());
    }
}
