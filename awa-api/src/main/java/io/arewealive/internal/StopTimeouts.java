package io.arewealive.internal;

import java.time.Duration;

/** Checks the stop timeout of a leadership, for both the real and the in-memory node. */
public final class StopTimeouts {

    private StopTimeouts() {}

    /** Throws an {@link IllegalArgumentException} if the time is negative or longer than a day. */
    public static void require(Duration time) {
        if (time.isNegative() || time.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException(
                    "a leadership's stop timeout of " + time.toSeconds() + " s must lie between 0 and 24 h");
        }
    }
}
