package io.arewealive.failover;

import io.arewealive.part.PartSettings;

/** Creates the drivers of one kind for {@code awa.hooks}; found by {@link java.util.ServiceLoader}. */
public interface DriverProvider {

    /** Returns the value of {@code awa.hooks.NAME.kind} that selects this provider. */
    String kind();

    /**
     * Creates a driver. Must have no other effect, because validating the configuration also calls this method.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names it
     */
    Driver create(PartSettings settings);
}
