package io.arewealive.core.failover.packages.records;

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
}
