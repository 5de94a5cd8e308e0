package io.arewealive.internal;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Optional;

/** The due times of a job, which are the times of its scheduled runs. All nodes compute the same times. Immutable. */
public sealed interface DueTimes permits CronTimes, IntervalTimes {
    /** Returns the schedule as operators see it, and as it is stored. */
    String text();

    /** Returns the first due time after this moment. */
    Instant after(Instant moment);

    /** Returns true if the next due time is measured from the end of the previous run. */
    default boolean isFixedDelay() {
        return false;
    }

    /**
     * Returns the due times of a schedule.
     *
     * @throws IllegalArgumentException if a cron expression is invalid, never matches, or is combined with a fixed
     *     delay
     */
    static DueTimes of(Schedule schedule, JobOptions options) {
        if (!(schedule instanceof Schedule.Cron cron)) {
            return new IntervalTimes(((Schedule.Every) schedule).interval(), options.isFixedDelay());
        }
        if (options.isFixedDelay()) {
            throw new IllegalArgumentException("\"" + cron.expression()
                    + "\" cannot have a fixed delay, which needs an interval; use Schedule.every");
        }
        return new CronTimes(cron.toString(), CronExpression.parse(cron.expression()), cron.zone());
    }

    /** Parses a {@link #text}. Returns empty if this AWA version or this JVM cannot evaluate the schedule. */
    static Optional<DueTimes> parse(String text) {
        boolean isDelay = text.endsWith(IntervalTimes.DELAY_SUFFIX);
        String interval = text.replace(IntervalTimes.RATE_PREFIX, "").replace(IntervalTimes.DELAY_SUFFIX, "");
        int space = text.lastIndexOf(' ');
        try {
            Schedule schedule = interval.equals(text)
                    ? Schedule.cron(text.substring(0, Math.max(0, space)), ZoneId.of(text.substring(space + 1)))
                    : Schedule.every(Duration.parse("PT" + interval));
            return Optional.of(of(schedule, isDelay ? JobOptions.DEFAULT.withFixedDelay() : JobOptions.DEFAULT));
        } catch (IllegalArgumentException | DateTimeException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns true if two {@link #text}s are equal, or differ only in the name of an equivalent time zone, such as UTC
     * and Etc/UTC on different hosts.
     */
    static boolean isSame(String one, String other) {
        return one.equals(other)
                || (one.regionMatches(0, other, 0, Math.max(one.lastIndexOf(' '), other.lastIndexOf(' ')) + 1)
                        && parse(one).orElse(null) instanceof CronTimes first
                        && parse(other).orElse(null) instanceof CronTimes second
                        && first.zone().getRules().equals(second.zone().getRules()));
    }
}
