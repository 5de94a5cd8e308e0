package io.arewealive.heartbeat;

import io.arewealive.part.PartSettings;

/**
 * Creates the probes of one kind, for {@code awa.services} and for checks. Found by {@link java.util.ServiceLoader}, or
 * added to a node with {@link Monitoring#addProbeType}.
 */
public interface ProbeProvider {

    /** Returns the value of {@code awa.services.NAME.probe} that selects this provider. */
    String kind();

    /**
     * Creates a probe. Must have no other effect, because validating the configuration also calls this method.
     *
     * @throws IllegalArgumentException if a setting is missing or invalid; the message names it
     */
    Probe create(PartSettings settings);

    /**
     * Returns whether these probes may be used only in a node's own configuration, because they run, write or load
     * something on that node. Other nodes and clients cannot request such probes.
     */
    default boolean isOfOneNode() {
        return false;
    }
}
