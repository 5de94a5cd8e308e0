package io.arewealive.spi;

import io.arewealive.part.Registration;
import io.arewealive.status.Problem;
import java.util.List;
import java.util.function.Supplier;

/** Lets a framework show problems in the status of its node. The {@link io.arewealive.Awa} that the builder starts implements it. Thread-safe. */
public interface ProblemSources {

    /**
     * Adds problems to the status of this node, until the result is closed.
     *
     * @param source returns what is wrong now. It is called for each status, on any thread, and must neither block nor read the status
     */
    Registration addProblemSource(Supplier<List<Problem>> source);
}
