package io.arewealive.standalone.text;

import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.rules.PackageRelations;
import io.arewealive.failover.PackageStatus;
import io.arewealive.internal.show.Words;
import io.arewealive.internal.text.Printable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Formats the placement constraints between a package and other packages, with the state of each other package. */
public final class PlacementText {

    private final PackageRelations relations;
    private final List<PackageStatus> packages;

    /**
     * Creates a formatter for the given packages.
     *
     * @param plans the definitions of all packages, by name
     */
    public PlacementText(Map<String, PackageDefinition> plans, List<PackageStatus> packages) {
        this.relations = new PackageRelations(plans);
        this.packages = List.copyOf(packages);
    }

    /**
     * Returns a line for each package that shares a placement constraint with the named package, and a line if the
     * constraints contradict each other.
     */
    public List<String> lines(String name) {
        List<String> lines = new ArrayList<>();
        add(lines, "after", relations.predecessors(name));
        add(lines, "before", relations.followers(name));
        add(
                lines,
                "together",
                relations.group(name).stream()
                        .filter(other -> !other.equals(name))
                        .toList());
        add(lines, "apart", relations.apart(name));
        relations
                .contradiction()
                .ifPresent(why -> lines.add(Printable.of(String.format("%-12s%s", "impossible", why))));
        return lines;
    }

    private void add(List<String> lines, String what, Collection<String> others) {
        for (String other : others) {
            String line = other
                    + packages.stream()
                            .filter(each -> each.name().equals(other))
                            .map(each -> ", " + Words.of(each.state())
                                    + each.node().map(node -> " on " + node).orElse(""))
                            .findFirst()
                            .orElse("");
            lines.add(Printable.of(String.format("%-12s%s", what, line)));
        }
    }
}
