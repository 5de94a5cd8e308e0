package io.arewealive.core.fleet.service;

import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.problems.FailureSeries;
import java.time.Duration;
import java.time.Instant;

/**
 * The automatic restarts of a service. They are stored so that the backoff between restarts survives a restart or
 * failure of the node.
 *
 * @param node the name of the node that began the latest restart
 * @param reason the failure that caused the latest restart
 */
public record RestartRecord(FailureSeries series, String node, String reason) {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    /**
     * How long a restart is shown as a problem. This is long enough for a monitoring system that polls once a minute.
     */
    private static final Duration SHOWN = Duration.ofMinutes(2);

    /**
     * Returns true if it is too early for another restart. If the clock was set back, the wait is extended by one
     * backoff period at most.
     */
    public boolean isPausing(Instant now) {
        Duration pause = Backoff.after(series.count(), FIRST_PAUSE, MAX_PAUSE);
        return Duration.between(series.last(), now).abs().compareTo(pause) < 0;
    }

    public boolean isCrashLoop() {
        return series.areTooMany(series.last());
    }

    /** Returns the time until which the restarts are shown as a problem. */
    public Instant shownUntil() {
        return series.last().plus(isCrashLoop() ? FailureSeries.GAP : SHOWN);
    }
}
