package io.arewealive.heartbeat;

import java.time.Instant;
import java.util.Map;

/**
 * A change of the state of a service or an instance.
 *
 * @param number the number of the corresponding cluster event; later changes have greater numbers
 * @param time when the change was observed
 * @param name the name of the service or instance
 * @param message a description for people
 * @param details the details of the event, as far as known: {@code type}, which is {@code services} or
 *     {@code instances}, {@code ip}, {@code state}, {@code code}, {@code previous_state} and {@code previous_code}. The
 *     state of a service that is no longer monitored is {@code removed}
 */
public record ServiceChange(long number, Instant time, String name, String message, Map<String, String> details) {

    /** Copies the map. */
    public ServiceChange {
        details = Map.copyOf(details);
    }
}
