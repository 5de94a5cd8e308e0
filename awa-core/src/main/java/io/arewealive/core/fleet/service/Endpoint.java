package io.arewealive.core.fleet.service;

import java.util.Optional;

/**
 * The address at which a service is probed. Unknown values are empty.
 *
 * @param address the service's URL without secrets, or its host and port
 */
public record Endpoint(String address, String port) {

    public static final Endpoint UNKNOWN = new Endpoint("", "");

    /** Appends this address to the detail text of a failure, unless the text already contains it. */
    public Observation describe(Observation found) {
        String detail = found.detail().orElse("");
        if (found.isHealthy() || detail.contains(address)) {
            return found;
        }
        return found.with(found.code(), Optional.of((detail + " (" + address + ")").strip()));
    }
}
