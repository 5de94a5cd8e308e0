package io.arewealive.spi;

import io.arewealive.config.ConfigProblem;
import java.util.List;

/**
 * The extension point for a node's management interfaces, such as JMX and SNMP. Implementations read the published
 * status, and never block the node.
 *
 * <p>Extensions are found by {@link java.util.ServiceLoader}. Each extension is opened once for every node that starts,
 * and is closed with that node.
 */
public interface NodeExtension {

    /** Returns the name of this interface in messages and settings, for example {@code jmx}. */
    String name();

    /**
     * Validates the settings of this interface before a node starts, so that startup fails early. Opens nothing.
     *
     * @return all problems; empty if the settings are valid
     */
    default List<ConfigProblem> check(ExtensionSettings settings) {
        return List.of();
    }

    /**
     * Returns whether the interface stays open while the instance hands over its work and leaves. By default, the
     * interface is closed first.
     */
    default boolean staysOpenWhileStopping() {
        return false;
    }

    /**
     * Opens the interface. Unless {@link #canOpenLate} returns true, this method is called on the starting thread
     * before {@code start()} returns.
     *
     * <p>In the launcher, a {@link io.arewealive.StartException} or {@link io.arewealive.config.ConfigException} aborts
     * startup. In an {@linkplain ExtensionContext#isEmbedded embedded} node, these exceptions become a problem in the
     * status, like any other exception.
     *
     * <p>If the exception's reason is {@code PORT_IN_USE}, {@code IN_USE} or {@code NOT_YET}, an embedded node calls
     * this method again on another thread until it succeeds. The method must therefore leave nothing open when it
     * throws.
     *
     * @return closes the interface and releases all its resources; closing is idempotent
     */
    AutoCloseable open(ExtensionContext context);

    /**
     * Returns whether {@link #open} may run in the background during an {@link ApplicationStart}; false by default. An
     * extension that returns true must have no reason to abort startup, such as a port that is in use.
     */
    default boolean canOpenLate() {
        return false;
    }
}
