package io.arewealive.core.packages.records;

import java.util.List;
import java.util.Map;

/** Definitions for tests. */
public final class Definitions {
    private Definitions() {}

    public static PackageDefinition placed(PlacementConstraints how) {
        return PackageVariables.definitionOf(Map.of(
                "before",
                String.join(",", how.before()),
                "together",
                String.join(",", how.together()),
                "apart",
                String.join(",", how.apart())));
    }

    /** Returns a copy for these nodes only. Operators can define that just for addresses, which the simulation does not run. */
    public static PackageDefinition restricted(PackageDefinition base, List<String> nodes) {
        return new PackageDefinition(
                base.start(),
                base.stop(),
                base.status(),
                base.pace(),
                base.prefer(),
                base.failback(),
                base.restarts(),
                base.addresses(),
                base.scripted(),
                nodes,
                base.constraints(),
                base.freezes(),
                base.fences(),
                base.watchdog(),
                base.agentsFirst(),
                base.ignoresLink(),
                base.ping());
    }
}
