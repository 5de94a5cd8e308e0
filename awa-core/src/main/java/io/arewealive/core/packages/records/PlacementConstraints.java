package io.arewealive.core.packages.records;

import java.util.List;

/**
 * The relations of a package to other packages, which are listed by name.
 *
 * @param before the packages that start after this one, and stop before it
 * @param together the packages that must run on the same node
 * @param apart the packages that must run on other nodes
 */
public record PlacementConstraints(List<String> before, List<String> together, List<String> apart) {

    /** No constraints. */
    public static final PlacementConstraints NONE = new PlacementConstraints(List.of(), List.of(), List.of());

    /** Copies the lists. */
    public PlacementConstraints {
        before = List.copyOf(before);
        together = List.copyOf(together);
        apart = List.copyOf(apart);
    }
}
