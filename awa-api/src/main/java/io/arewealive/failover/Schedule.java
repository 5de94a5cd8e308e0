package io.arewealive.failover;

import java.time.Duration;
import java.time.ZoneId;
import java.util.Objects;

/**
 * When a job is due.
 *
 * <p>If no node was available, or the previous run took too long, a single run makes up for all missed due times; {@link #skippingMissed}
 * discards them.
 */
public sealed interface Schedule {

    /** Returns whether a single run makes up for missed due times. */
    default boolean catchesUp() {
        return makesUp();
    }

    /** @deprecated Use {@link #catchesUp()}. */
    @Deprecated
    boolean makesUp();

    /** Returns a copy that discards due times that are more than a minute late. */
    Schedule skippingMissed();

    /**
     * Due at the times given by a cron expression, in the local time of a time zone.
     *
     * <p>A time skipped by the change to daylight saving time is due when the skipped hour ends; a time that occurs twice when it ends is
     * due at the first occurrence. Jobs that are due every few minutes or hours keep their interval across the change.
     *
     * @param expression five fields as in a crontab, minutes first, or six with seconds first; {@code @daily} and similar are allowed
     * @param zone the time zone
     */
    record Cron(String expression, ZoneId zone, boolean makesUp) implements Schedule {
        public Cron {
            Objects.requireNonNull(expression, "expression");
            Objects.requireNonNull(zone, "zone");
        }

        /** @deprecated Use {@link #catchesUp}. */
        @Deprecated
        @Override
        public boolean makesUp() {
            return makesUp;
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
     * Due at a fixed interval, counted from the beginning of 1970, so that all nodes use the same due times.
     *
     * @param interval 1 s or more
     */
    record Every(Duration interval, boolean makesUp) implements Schedule {
        public Every {
            if (interval.compareTo(Duration.ofSeconds(1)) < 0) {
                throw new IllegalArgumentException("an interval of " + interval.toMillis() + " ms is shorter than 1 s");
            }
        }

        /** @deprecated Use {@link #catchesUp}. */
        @Deprecated
        @Override
        public boolean makesUp() {
            return makesUp;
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
