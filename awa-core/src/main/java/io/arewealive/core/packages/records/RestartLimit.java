package io.arewealive.core.packages.records;

import java.time.Duration;

/**
 * Limits how often a failed package is restarted on its node before another node takes over.
 *
 * @param most the maximum number of restarts
 * @param expiry the time without a failure after which the counter is reset
 */
public record RestartLimit(int most, Duration expiry) {

    /** Allows no restarts, so another node takes over at the first failure. */
    public static final RestartLimit NONE = new RestartLimit(0, Duration.ofHours(1));

    /** Counts restarts. Not thread-safe. */
    public final class Count {
        private int done;

        /**
         * Counts a failure.
         *
         * @param ran the time since the last start
         * @return true if the package may be restarted on this node
         */
        public boolean isLeft(Duration ran) {
            if (ran.compareTo(expiry) >= 0) {
                done = 0;
            }
            return done++ < most;
        }
    }
}
