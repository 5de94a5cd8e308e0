package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Delays deliveries on a node that has just caught up with the cluster. Such a node learns of new alerts a moment
 * before it learns that other nodes have delivered them. Without the delay, it would send these alerts again. Not
 * thread-safe.
 */
public final class CatchUpDelay {

    /** The length of the delay. It is also the shortest interruption that triggers a delay. */
    private static final long NANOS = Duration.ofSeconds(3).toNanos();

    private OptionalLong currentNanos = OptionalLong.empty();
    private long returnedNanos;
    private boolean hasPassed;

    /** Returns whether the delay has passed. Call this at least once a second while the node is in sync. */
    public boolean hasPassed(long nowNanos) {
        // Do not extend a delay that is already running, so that a node that keeps stalling still gets to send.
        if (currentNanos.isEmpty() || (hasPassed && nowNanos - currentNanos.getAsLong() > NANOS)) {
            returnedNanos = nowNanos;
        }
        currentNanos = OptionalLong.of(nowNanos);
        hasPassed = nowNanos - returnedNanos >= NANOS;
        return hasPassed;
    }
}
