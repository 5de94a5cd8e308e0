package io.arewealive.core.packages.rules;

import java.time.Duration;
import java.util.Optional;

/**
 * When one node tests the fence devices of another, and which failure it reports.
 *
 * <p>All nodes test at the same moment when a host returns or the file changes, and many power switches allow one session. A failure therefore
 * counts only if a second test confirms it, for which each node waits a different time.
 *
 * @param hasFailed whether the latest test has failed
 * @param problem the failure, once it is confirmed
 */
public record DeviceCheck(long dueNanos, boolean hasFailed, Optional<String> problem) {

    /** Also after a confirmed failure, because devices lock an account after frequent wrong passwords. */
    private static final Duration INTERVAL = Duration.ofMinutes(10);

    private static final Duration TURN = Duration.ofSeconds(15);

    public static DeviceCheck first(long nanos) {
        return new DeviceCheck(nanos, false, Optional.empty());
    }

    /** Returns the state after the settings of the devices have changed. A problem stays until a test succeeds. */
    public DeviceCheck changed(long nanos) {
        return new DeviceCheck(nanos, false, problem);
    }

    public boolean isDue(long nanos) {
        return nanos - dueNanos >= 0;
    }

    /**
     * Returns the state after a test.
     *
     * @param rank the number of testing nodes that come before this one
     */
    public DeviceCheck after(Optional<String> failure, long rank, long nanos) {
        return failure.isPresent() && !hasFailed
                ? new DeviceCheck(nanos + (rank + 1) * TURN.toNanos(), true, problem)
                : new DeviceCheck(nanos + INTERVAL.toNanos(), failure.isPresent(), failure);
    }
}
