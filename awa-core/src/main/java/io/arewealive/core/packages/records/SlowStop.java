package io.arewealive.core.packages.records;

import java.time.Duration;
import java.time.Instant;

/**
 * A planned stop that is still waiting for systemd. It may take longer than the package's stop timeout, so other nodes
 * cannot conclude from the elapsed time that it has finished.
 *
 * @param unit the unit for which the stop waits
 * @param since when the stop began
 */
public record SlowStop(String unit, Instant since) {
    /**
     * The maximum duration of a slow stop. It is below the 30 minutes after which systemd forces a host shutdown to
     * complete.
     */
    public static final Duration LIMIT = Duration.ofMinutes(25);

    public String describe() {
        return "its stop waits for " + unit;
    }
}
