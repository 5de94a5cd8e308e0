package io.arewealive.core.packages;

import java.util.Optional;
import java.util.function.LongFunction;

/** Runs one seed of the simulation with the core classes of its class loader. Returns the violation; empty if there is none. */
public final class PackageSeedRun implements LongFunction<Optional<String>> {
    @Override
    public Optional<String> apply(long seed) {
        try {
            new PackageSimulation(seed).run();
            return Optional.empty();
        } catch (SimChecks.Violation e) {
            return Optional.of("seed " + seed + ": " + e.getMessage());
        }
    }
}
