package io.arewealive.health;

import java.util.Objects;

/**
 * The result of a {@link HealthCheck}.
 *
 * @param state whether the checked dependency works
 * @param text a short explanation for operators; may be empty. AWA masks secrets in the text, and publishes its first
 *     200 characters
 */
public record HealthResult(HealthState state, String text) {

    /** The result of a check that has passed. */
    public static final HealthResult UP = new HealthResult(HealthState.UP, "");

    /** Rejects null values. */
    public HealthResult {
        Objects.requireNonNull(state, "state");
        Objects.requireNonNull(text, "text");
    }

    /** Returns the result for a dependency that works with limitations. */
    public static HealthResult degraded(String text) {
        return new HealthResult(HealthState.DEGRADED, text);
    }

    /** Returns the result for a dependency that does not work. */
    public static HealthResult down(String text) {
        return new HealthResult(HealthState.DOWN, text);
    }
}
