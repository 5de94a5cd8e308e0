package io.arewealive.spring;

import io.arewealive.health.HealthCheck;
import io.arewealive.health.HealthResult;
import io.arewealive.health.HealthState;
import java.util.Locale;
import java.util.function.Supplier;

/**
 * One health indicator of Actuator, as a health check that reveals nothing but the status.
 *
 * @param path the name of the indicator, preceded by the names of its composites, such as {@code db.orders}
 * @param status calls the indicator, and returns its status code
 */
record Contributor(String path, Supplier<String> status) implements HealthCheck {

    /** Returns true if this indicator has the given path, or belongs to the composite with that path. */
    boolean isWithin(String other) {
        return path.equals(other) || path.startsWith(other + ".");
    }

    @Override
    public HealthResult check() {
        try {
            return resultOf(status.get());
        } catch (RuntimeException e) {
            return HealthResult.down(e.getClass().getName()); // the message is a detail
        }
    }

    private static HealthResult resultOf(String code) {
        return switch (code.toUpperCase(Locale.ROOT)) {
            case "UP" -> HealthResult.UP;
            case "DOWN" -> HealthResult.down("");
            case "OUT_OF_SERVICE", "ERROR", "FATAL" -> HealthResult.down(code);
            case "DEGRADED", "WARN", "WARNING" -> HealthResult.degraded("");
            case "UNKNOWN" -> new HealthResult(HealthState.UNKNOWN, "");
            default -> new HealthResult(HealthState.UNKNOWN, code);
        };
    }
}
