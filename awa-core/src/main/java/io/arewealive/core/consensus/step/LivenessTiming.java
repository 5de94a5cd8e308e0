package io.arewealive.core.consensus.step;

import java.time.Duration;

/**
 * The timing of the failure detector.
 *
 * @param beat interval of the heartbeats that every node sends
 * @param suspect silence after which a node is suspected; at least three heartbeat intervals
 * @param confirm further silence, despite direct requests, after which the node counts as offline
 */
public record LivenessTiming(Duration beat, Duration suspect, Duration confirm) {

    /** How long a permanent node that left gracefully may be absent before it counts as offline. */
    public static final Duration LEFT_TOLERANCE = Duration.ofMinutes(15);

    /** Validates the ratio of the times. */
    public LivenessTiming {
        if (suspect.compareTo(beat.multipliedBy(3)) < 0) {
            throw new IllegalArgumentException(
                    "suspect=" + suspect.toMillis() + "ms is shorter than three heartbeat intervals of "
                            + beat.toMillis() + "ms; raise it to at least " + beat.toMillis() * 3 + "ms");
        }
    }

    /** Returns how long a node must be silent before it counts as offline. */
    public Duration detection() {
        return suspect.plus(confirm);
    }
}
