package io.arewealive.spi;

import io.arewealive.part.Registration;
import io.arewealive.status.Problem;
import java.util.List;
import java.util.function.Supplier;

/**
 * Lets a framework show problems in the status of its node. The {@link io.arewealive.Awa} instance that the builder
 * starts implements this interface. Implementations are thread-safe.
 */
public interface ProblemSources {

    /**
     * Adds problems to the status of this node, until the returned registration is closed.
     *
     * @param source returns the current problems. It is called each time the status is computed, on any thread, and
     *     must neither block nor read the status
     */
    Registration addProblemSource(Supplier<List<Problem>> source);
}
