package io.arewealive.core.packages.rules;

import java.time.Duration;
import java.util.Optional;

/**
 * Tracks when this node next tests another node's fence devices, and which failure it reports.
 *
 * <p>When a host returns or the fence file changes, all nodes test at the same moment, but many power switches allow
 * only one session. A failure therefore counts only if a second test confirms it, and each node waits a different time
 * before its second test.
 *
 * @param hasFailed true if the latest test has failed
 * @param problem the failure, once it is confirmed
 */
public record DeviceCheck(long dueNanos, boolean hasFailed, Optional<String> problem) {

    /**
     * The interval between tests. It also applies after a confirmed failure, because devices lock an account after
     * frequent wrong passwords.
     */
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
