package io.arewealive.core.packages.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.base.values.IpPrefix;
import io.arewealive.core.packages.records.Definitions;
import io.arewealive.core.packages.records.PackageDefinition;
import io.arewealive.core.packages.records.PlacementConstraints;
import io.arewealive.core.packages.records.ServiceAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R20")
class PackageRelationsTest {

    private final Map<String, PackageDefinition> definitions = new TreeMap<>();

    @Test
    void appliesConstraintToBothPackages() {
        define("db", List.of("web"), List.of(), List.of("backup"));
        define("web", List.of(), List.of("db"), List.of());
        define("backup", List.of(), List.of(), List.of());

        var relations = new PackageRelations(definitions);

        assertEquals(Set.of("db"), relations.predecessors("web"));
        assertEquals(Set.of("web"), relations.followers("db"));
        assertEquals(Set.of("db"), relations.apart("backup"));
        assertEquals(List.of("db", "web"), relations.group("web"));
        assertEquals(Optional.empty(), relations.contradiction());
    }

    @Test
    void groupBeginsWithFirstPackageInStartOrder() {
        define("a", List.of(), List.of("m"), List.of());
        define("m", List.of(), List.of("z"), List.of());
        define("z", List.of("m"), List.of(), List.of());
        define("other", List.of("a"), List.of(), List.of());
        define("m", List.of("other"), List.of("z"), List.of());

        assertEquals(List.of("z", "m", "a"), new PackageRelations(definitions).group("a"));
    }

    @Test
    void reportsCycle() {
        define("db", List.of("web"), List.of(), List.of());
        define("web", List.of("proxy"), List.of(), List.of());
        define("proxy", List.of("db"), List.of(), List.of());

        assertEquals(
                Optional.of("each would have to start before itself: db before web before proxy before db"),
                new PackageRelations(definitions).contradiction());
    }

    @Test
    void reportsOnlyPackagesInCycle() {
        define("b", List.of("c"), List.of(), List.of());
        define("c", List.of("b", "a"), List.of(), List.of());
        define("a", List.of(), List.of(), List.of());

        assertEquals(
                Optional.of("each would have to start before itself: c before b before c"),
                new PackageRelations(definitions).contradiction());
    }

    @Test
    void reportsPackagesThatMustRunTogetherAndApart() {
        define("db", List.of(), List.of("web"), List.of());
        define("web", List.of(), List.of("proxy"), List.of());
        define("proxy", List.of(), List.of(), List.of("db"));

        assertEquals(
                Optional.of("db and proxy would have to run both together and apart"),
                new PackageRelations(definitions).contradiction());
    }

    @Test
    void reportsGroupWithoutCommonNode() {
        definitions.put(
                "a",
                PackageDefinition.of(
                        List.of(),
                        List.of("db-1", "db-2"),
                        new PlacementConstraints(List.of(), List.of("b"), List.of()),
                        false,
                        Optional.empty()));
        definitions.put("b", definitionOn("b", "db-3"));

        assertEquals(
                Optional.of("no node may run all of a, b, which run together"),
                new PackageRelations(definitions).contradiction());
    }

    @Test
    void ignoresUnknownPackageNames() {
        define("db", List.of("web"), List.of("x"), List.of("y"));

        assertEquals(Optional.empty(), new PackageRelations(definitions).contradiction());
        assertEquals(Set.of(), new PackageRelations(definitions).followers("db"));
    }

    /** Compares random definitions with a search for packages that precede themselves, directly or through others. */
    @Test
    void reportsCycleExactlyIfThereIsOne() {
        var random = new Random(7);
        for (int round = 0; round < 500; round++) {
            definitions.clear();
            List<String> names = List.of("a", "b", "c", "d", "e");
            for (String name : names) {
                List<String> before = new ArrayList<>(names);
                before.removeIf(other -> other.equals(name) || random.nextInt(5) > 0);
                define(name, before, List.of(), List.of());
            }
            boolean hasCycle = names.stream().anyMatch(name -> reaches(name, name, names.size()));

            assertEquals(
                    hasCycle, new PackageRelations(definitions).contradiction().isPresent(), definitions::toString);
        }
    }

    private boolean reaches(String from, String to, int steps) {
        List<String> next = definitions.get(from).constraints().before();
        return steps > 0 && (next.contains(to) || next.stream().anyMatch(each -> reaches(each, to, steps - 1)));
    }

    private void define(String name, List<String> before, List<String> together, List<String> apart) {
        definitions.put(name, Definitions.placed(new PlacementConstraints(before, together, apart)));
    }

    private static PackageDefinition definitionOn(String name, String... nodes) {
        return PackageDefinition.of(
                List.of(new ServiceAddress(IpPrefix.parse("10.0.0." + (int) name.charAt(0)), Optional.empty())),
                List.of(nodes),
                PlacementConstraints.NONE,
                false,
                Optional.empty());
    }
}
