package io.arewealive.failover;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Objects;

/**
 * Defines when a job runs: at the times of a cron expression, or at a fixed interval.
 *
 * <pre>{@code
 * Schedule nightly = Schedule.cron("0 2 * * *", ZoneId.of("Europe/Berlin"));
 * Schedule frequent = Schedule.every(Duration.ofMinutes(5)).skippingMissed();
 * }</pre>
 *
 * <p>A scheduled run is missed (a misfire in Quartz) if no node is available or the previous run takes too long. By default, the job then
 * catches up with a single run, however many runs were missed. Use {@link #skippingMissed} to skip missed runs instead.
 */
public sealed interface Schedule {

    /** Returns whether the job catches up on missed runs with a single run. */
    boolean catchesUp();

    /** Returns a copy that skips any scheduled run that is more than a minute late. */
    Schedule skippingMissed();

    /**
     * A schedule that follows a cron expression in the local time of a time zone.
     *
     * <p>Daylight saving time changes neither drop nor duplicate a run. If the clocks skip the scheduled time, the job
     * runs at the end of the skipped hour. If the scheduled time occurs twice, the job runs at the first occurrence.
     * Jobs that run every few minutes or hours instead keep their interval across the change.
     *
     * @param expression five fields as in a crontab, minutes first, or six with seconds first; {@code @daily} and
     *     similar are allowed
     * @param zone the time zone
     */
    record Cron(String expression, ZoneId zone, boolean catchesUp) implements Schedule {
        public Cron {
            Objects.requireNonNull(expression, "expression");
            Objects.requireNonNull(zone, "zone");
        }

        @Override
        public Schedule skippingMissed() {
            return new Cron(expression, zone, false);
        }

        @Override
        public String toString() {
            return expression + " " + zone;
        }
    }

    /**
     * A schedule with a fixed interval. Intervals count from 1970-01-01T00:00:00Z, so that all nodes compute the same
     * times. For example, an hourly job runs at each full hour in UTC.
     *
     * @param interval 1 s or more
     */
    record Every(Duration interval, boolean catchesUp) implements Schedule {
        public Every {
            if (interval.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("an interval of " + interval.toMillis() + " ms is shorter than 1 s");
            }
        }

        @Override
        public Schedule skippingMissed() {
            return new Every(interval, false);
        }

        @Override
        public String toString() {
            return "every " + interval.toString().substring(2).toLowerCase(java.util.Locale.ROOT);
        }
    }

    /** Returns a schedule for a cron expression in a time zone; see {@link Cron}. */
    static Schedule cron(String expression, ZoneId zone) {
        return new Cron(expression, zone, true);
    }

    /** Returns a schedule with a fixed interval; see {@link Every}. */
    static Schedule every(Duration interval) {
        return new Every(interval, true);
    }
}
