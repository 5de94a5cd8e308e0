package io.arewealive.internal;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * The run of a job that comes next.
 *
 * @param at from when it may begin; the first of the due times that it makes up for
 * @param due the due time that the task sees
 */
public record NextRun(Instant at, Instant due, Attempt attempt) {
    /** How late a run may start if the job skips missed due times. */
    private static final Duration MAX_DELAY = Duration.ofMinutes(1);

    /**
     * Returns the next run by the schedule.
     *
     * @param done up to when the due times count as done; with a fixed delay, when the last run ended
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

    /** Finds the last due time up to now by bisection, because millions may have been missed. */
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
     * Chooses the next run. The attempts of one due time come before later due times. A request replaces an attempt that is not due yet,
     * and is all that a paused job runs.
     *
     * @param requested when an operator asked for a run that has not begun
     */
    public static Optional<NextRun> choose(
            Optional<NextRun> scheduled,
            Optional<NextRun> repetition,
            Optional<Instant> requested,
            boolean isPaused,
            Instant now) {
        Optional<NextRun> regular = repetition.or(() -> scheduled).filter(run -> !isPaused);
        return regular.filter(run -> !run.at.isAfter(now))
                .or(() -> requested.map(due -> new NextRun(due.isAfter(now) ? now : due, due, Attempt.FIRST)))
                .or(() -> regular);
    }

    /** Returns the due time of a run that an operator requests. It is later than the last one, so that no due time occurs twice. */
    public static Instant requestedDue(Optional<Instant> lastDue, Instant now) {
        Instant time = now.truncatedTo(ChronoUnit.MILLIS);
        return lastDue.filter(due -> !due.isBefore(time))
                .map(due -> due.plusMillis(1))
                .orElse(time);
    }
}
