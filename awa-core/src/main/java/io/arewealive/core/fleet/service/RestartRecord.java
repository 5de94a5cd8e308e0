package io.arewealive.core.fleet.service;

import io.arewealive.core.base.values.Backoff;
import io.arewealive.core.problems.Repetitions;
import java.time.Duration;
import java.time.Instant;

/**
 * The automatic restarts of a service. They are stored, so that the pause between them outlasts the node.
 *
 * @param node the name of the node that began the latest one
 * @param reason the failure that caused it
 */
public record RestartRecord(Repetitions series, String node, String reason) {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(10);
    private static final Duration MAX_PAUSE = Duration.ofMinutes(5);

    /** Long enough for a console that polls once a minute. */
    private static final Duration SHOWN = Duration.ofMinutes(2);

    /** Returns whether it is too early for another restart. A clock that was set back prolongs that by one pause at most. */
    public boolean isPausing(Instant now) {
        Duration pause = Backoff.after(series.count(), FIRST_PAUSE, MAX_PAUSE);
        return Duration.between(series.last(), now).abs().compareTo(pause) < 0;
    }

    public boolean isCrashLoop() {
        return series.areTooMany(series.last());
    }

    /** Returns until when the restarts are a problem. */
    public Instant shownUntil() {
        return series.last().plus(isCrashLoop() ? Repetitions.GAP : SHOWN);
    }
}
