package io.arewealive.core.failover.packages.records;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

    public static PackageDefinition restrictedTo(List<String> nodes) {
        Duration limit = Duration.ofSeconds(3);
        return new PackageDefinition(
                limit,
                limit,
                limit,
                limit,
                nodes,
                false,
                RestartLimit.NONE,
                List.of(),
                true,
                nodes,
                PlacementConstraints.NONE,
                false,
                false,
                false,
                false,
                false,
                Optional.empty());
    }
}
