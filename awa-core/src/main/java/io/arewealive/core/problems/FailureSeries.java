package io.arewealive.core.problems;

import java.time.Duration;
import java.time.Instant;

/**
 * Counts a series of failures, each within {@link #GAP} of the previous one. Used for instance crashes, package crashes
 * and repairs. Each such failure is over before a monitoring system polls, so the series is reported as the problem.
 *
 * @param count the number of failures in the latest series
 * @param first the time of the first failure in the series
 * @param last the time of the latest failure
 */
public record FailureSeries(int count, Instant first, Instant last) {
    public static final Duration GAP = Duration.ofMinutes(10);
    public static final FailureSeries NONE = new FailureSeries(0, Instant.EPOCH, Instant.EPOCH);

    private static final int TOO_MANY = 3;

    /** Returns the series after another failure. */
    public FailureSeries with(Instant time) {
        return lasts(time) ? new FailureSeries(count + 1, first, time) : new FailureSeries(1, time, time);
    }

    /** Returns whether a failure at this time would continue the series. */
    public boolean lasts(Instant now) {
        return count > 0 && last.plus(GAP).isAfter(now);
    }

    /** Returns whether the series is a problem at this time. */
    public boolean areTooMany(Instant now) {
        return count >= TOO_MANY && lasts(now);
    }
}
