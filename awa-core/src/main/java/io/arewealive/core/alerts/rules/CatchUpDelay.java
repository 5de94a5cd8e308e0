package io.arewealive.core.alerts.rules;

import java.time.Duration;
import java.util.OptionalLong;

/**
 * Keeps a node that has just returned from sending what the others have already delivered. It learns of their alerts a moment before it learns
 * of the deliveries. Not thread-safe.
 */
public final class CatchUpDelay {

    /** Both the shortest interruption that counts, and the delay after it. */
    private static final long NANOS = Duration.ofSeconds(3).toNanos();

    private OptionalLong currentNanos = OptionalLong.empty();
    private long returnedNanos;
    private boolean hasPassed;

    /** Returns whether the delay has passed. Call this at least once a second while the node is in sync. */
    public boolean hasPassed(long nowNanos) {
        // A running delay is not extended, so that a node that keeps stalling still sends.
        if (currentNanos.isEmpty() || (hasPassed && nowNanos - currentNanos.getAsLong() > NANOS)) {
            returnedNanos = nowNanos;
        }
        currentNanos = OptionalLong.of(nowNanos);
        hasPassed = nowNanos - returnedNanos >= NANOS;
        return hasPassed;
    }
}
