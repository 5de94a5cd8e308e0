package io.arewealive.core.consensus.machine;

import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs one seed and returns the message of the violation, if there is one. Created by reflection in a class loader that replaces classes of
 * the core.
 */
public final class KvSeedRun implements LongFunction<Optional<String>> {

    @Override
    public Optional<String> apply(long seed) {
        return KvChaos.findViolation(() -> KvChaos.run(seed));
    }
}
