package io.arewealive.core.fleet.service;

import java.util.Optional;

/**
 * Where a service is probed. Unknown values are empty.
 *
 * @param address its URL without secrets, or its host and port
 */
public record Endpoint(String address, String port) {

    public static final Endpoint UNKNOWN = new Endpoint("", "");

    /** Adds the address to a failure that does not name it. */
    public Observation describe(Observation found) {
        String detail = found.detail().orElse("");
        if (found.isHealthy() || detail.contains(address)) {
            return found;
        }
        return found.with(found.code(), Optional.of((detail + " (" + address + ")").strip()));
    }
}
