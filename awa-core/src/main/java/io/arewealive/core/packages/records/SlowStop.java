package io.arewealive.core.packages.records;

import java.time.Duration;
import java.time.Instant;

/**
 * A planned stop for which systemd is still at work. It may outlast the time limit of the package, so other nodes cannot conclude from elapsed
 * time that it is over.
 *
 * @param unit the unit for which the stop waits
 * @param since when the stop began
 */
public record SlowStop(String unit, Instant since) {
    /** How long such a stop may take. systemd ends a shutdown of the host by force after 30 minutes. */
    public static final Duration LIMIT = Duration.ofMinutes(25);

    public String describe() {
        return "its stop waits for " + unit;
    }
}
