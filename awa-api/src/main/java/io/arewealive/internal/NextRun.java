package io.arewealive.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The next run of a job.
 *
 * @param at the earliest start time; if the run catches up on missed runs, this is the first missed due time
 * @param due the due time that is passed to the task
 */
public record NextRun(Instant at, Instant due, Attempt attempt) {
    /** How late a run may start if the job skips missed runs. */
    public static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /**
     * Returns the next run according to the schedule.
     *
     * @param done the time up to which all scheduled runs count as done; with a fixed delay, the time when the last run
     *     finished
     */
    public static NextRun scheduled(DueTimes times, boolean catchesUp, Instant done, Instant now) {
        Instant first = times.after(done);
        Instant due = times.isFixedDelay() || first.isAfter(now) ? first : latest(times, first, now);
        if (catchesUp || times.isFixedDelay()) {
            return new NextRun(first, due, Attempt.FIRST);
        }
        Instant inTime = due.plus(MAX_DELAY).isBefore(now) ? times.after(now) : due;
        return new NextRun(inTime, inTime, Attempt.FIRST);
    }

    /**
     * Returns the last due time at or before {@code now}. Uses a binary search, because millions of due times may have
     * been missed.
     */
    private static Instant latest(DueTimes times, Instant first, Instant now) {
        Instant found = first;
        Instant limit = now;
        for (Instant next = times.after(found); !next.isAfter(now); next = times.after(found)) {
            Instant middle = next.plusSeconds(Duration.between(next, limit).toSeconds() / 2);
            Instant later = times.after(middle);
            found = later.isAfter(now) ? next : later;
            limit = later.isAfter(now) ? middle : limit;
        }
        return found;
    }

    /**
     * Chooses the next run. The regular choice is a pending retry or rerun, or otherwise the next scheduled run. If the
     * regular choice is not due yet and an operator has requested a run, the requested run is chosen instead. A paused
     * job executes only requested runs.
     *
     * @param requested the time of an operator's run request; empty if no request is pending
     */
    public static Optional<NextRun> choose(
            Optional<NextRun> scheduled,
            Optional<NextRun> repetition,
            Optional<Instant> requested,
            boolean isPaused,
            Instant now) {
        Optional<NextRun> regular = isPaused ? Optional.empty() : repetition.or(() -> scheduled);
        return regular.filter(run -> !run.at.isAfter(now))
                .or(() -> requested.map(due -> new NextRun(due.isAfter(now) ? now : due, due, Attempt.FIRST)))
                .or(() -> regular);
    }

    /**
     * Returns the due time for a run that an operator requests. The result is later than the last due time, so that no
     * due time occurs twice.
     */
    public static Instant requestedDue(Optional<Instant> lastDue, Instant now) {
        Instant time = now.truncatedTo(ChronoUnit.MILLIS);
        return lastDue.filter(due -> !due.isBefore(time))
                .map(due -> due.plusMillis(1))
                .orElse(time);
    }
}
