package io.arewealive.face;

import io.arewealive.config.ConfigProblem;
import java.util.List;

/** @deprecated Use {@link io.arewealive.spi.NodeExtension}. */
@Deprecated
public interface Face {

    /** Returns the name of this interface in messages and settings, for example {@code jmx}. */
    String name();

    /**
     * Validates the settings of this interface before an instance starts, so that the start fails early. Opens nothing.
     *
     * @return all problems; empty if the settings are valid
     */
    default List<ConfigProblem> check(FaceSettings settings) {
        return List.of();
    }

    /**
     * Returns whether the interface stays open while the instance hands over its work and leaves. By default it is
     * closed before that.
     */
    default boolean staysOpenWhileStopping() {
        return false;
    }

    /**
     * Opens the interface. Called on the starting thread, before {@code start()} returns.
     *
     * @return closes the interface and releases all its resources; closing is idempotent
     */
    AutoCloseable open(FaceContext context);
}
