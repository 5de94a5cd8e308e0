package io.arewealive.core.problems;

import java.time.Duration;
import java.time.Instant;

/**
 * Counts a series of failures, each within {@link #GAP} of the previous one: crashes of instances or packages, and repairs. Such failures are
 * over before a console polls, so the series is the problem.
 *
 * @param count the length of the latest series
 * @param first when it began
 * @param last when its latest failure happened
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
