package io.arewealive.spi;

import io.arewealive.config.ConfigProblem;
import java.util.List;

/**
 * A management interface of an instance, such as JMX or SNMP. Implementations read the published status and never block the instance.
 *
 * <p>They are found by {@link java.util.ServiceLoader}, opened once for every instance that starts, and closed with it.
 */
public interface NodeExtension {

    /** Returns the name of this interface in messages and settings, for example {@code jmx}. */
    String name();

    /**
     * Validates the settings of this interface before an instance starts, so that the start fails early. Opens nothing.
     *
     * @return all problems; empty if the settings are valid
     */
    default List<ConfigProblem> check(ExtensionSettings settings) {
        return List.of();
    }

    /** Returns whether the interface stays open while the instance hands over its work and leaves. By default it is closed before that. */
    default boolean staysOpenWhileStopping() {
        return false;
    }

    /**
     * Opens the interface. Called on the starting thread, before {@code start()} returns, unless it {@link #canOpenLate}.
     *
     * <p>A {@link io.arewealive.StartException} or {@link io.arewealive.config.ConfigException} prevents the start of the launcher. For an
     * {@linkplain ExtensionContext#isEmbedded embedded} instance it is a problem in the status, like any other exception. If its reason is
     * {@code PORT_IN_USE}, {@code IN_USE} or {@code NOT_YET}, this method is then called again on another thread until it succeeds, so it must
     * leave nothing open when it throws.
     *
     * @return closes the interface and releases all its resources; closing is idempotent
     */
    AutoCloseable open(ExtensionContext context);

    /**
     * Returns whether {@link #open} may wait for an {@link ApplicationStart}; false by default. It must then have no reason to prevent the start,
     * such as a port that is in use.
     */
    default boolean canOpenLate() {
        return false;
    }
}
