package io.arewealive.core.packages;

import java.util.Optional;
import java.util.function.LongFunction;

/** Like {@link PackageSeedRun}, without a fence, and with a unit that outlives its stop command. */
public final class SlowUnitSeedRun implements LongFunction<Optional<String>> {
    static PackageSimulation simulation(long seed) {
        var simulation = new PackageSimulation(seed, SimCluster.Fence.NONE);
        simulation.cluster.hosts.forEach(host -> host.unitStopSeconds = 25);
        return simulation;
    }

    @Override
    public Optional<String> apply(long seed) {
        try {
            simulation(seed).run();
            return Optional.empty();
        } catch (SimChecks.Violation e) {
            return Optional.of("seed " + seed + ": " + e.getMessage());
        }
    }
}
