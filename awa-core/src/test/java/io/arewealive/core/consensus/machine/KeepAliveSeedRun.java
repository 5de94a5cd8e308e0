package io.arewealive.core.consensus.machine;

import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Runs one seed with leaderships and returns the message of the violation, if there is one. Created by reflection in a class loader that replaces classes of
 * the core.
 */
public final class KeepAliveSeedRun implements LongFunction<Optional<String>> {

    @Override
    public Optional<String> apply(long seed) {
        return KvChaos.findViolation(() -> KvChaos.runLeaderships(seed));
    }
}
