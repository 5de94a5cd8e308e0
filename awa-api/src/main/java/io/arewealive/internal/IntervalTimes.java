package io.arewealive.internal;

import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.Instant;

/**
 * The due times of an interval schedule: the multiples of the interval since 1970-01-01T00:00:00Z, or a fixed delay
 * after each run.
 */
record IntervalTimes(Duration interval, boolean isFixedDelay) implements DueTimes {
    static final String RATE_PREFIX = "every ";
    static final String DELAY_SUFFIX = " after each run";

    @Override
    public String text() {
        String rate = Schedule.every(interval).toString();
        return isFixedDelay ? rate.substring(RATE_PREFIX.length()) + DELAY_SUFFIX : rate;
    }

    @Override
    public Instant after(Instant moment) {
        long millis = interval.toMillis();
        long from = isFixedDelay ? moment.toEpochMilli() : Math.floorDiv(moment.toEpochMilli(), millis) * millis;
        return Instant.ofEpochMilli(from).plusMillis(millis);
    }
}
