package io.arewealive.core.fleet.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProberTest {

    private static final Set<String> SERVICES =
            IntStream.range(0, 1_000).mapToObj(i -> "service" + i).collect(Collectors.toSet());

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 7})
    void distributesServicesAndMovesOnlyThoseOfLostNode(int nodes) {
        List<Prober> all = new ArrayList<>(
                IntStream.range(0, nodes).mapToObj(i -> prober(i, SERVICES)).toList());
        Map<String, String> before = assignments(all);
        for (Prober prober : all) {
            long share = before.values().stream().filter(prober.name()::equals).count();
            assertTrue(share > 500 / nodes && share < 2_000 / nodes, prober.name() + " has " + share);
        }

        Prober lost = all.remove(0);

        Map<String, String> after = assignments(all);
        before.forEach((service, node) -> {
            if (!node.equals(lost.name())) {
                assertEquals(node, after.get(service));
            }
        });
    }

    @Test
    void assignsServiceOnlyToNodeThatKnowsIt() {
        List<Prober> available = List.of(prober(1, Set.of("web")), prober(2, Set.of("db")));

        assertEquals(Optional.of("n1"), Prober.of("web", available).map(Prober::name));
        assertEquals(Optional.empty(), Prober.of("mail", available));
    }

    /** Among the nodes that reach a service the choice stays the same, so that no more services move than necessary. */
    @Test
    void prefersNodeThatReachesService() {
        Set<String> all = Set.of("web");
        List<Prober> three = List.of(prober(1, all), prober(2, all), prober(3, all));
        String first = Prober.of("web", three).orElseThrow().name();

        List<Prober> without = three.stream()
                .map(each -> each.name().equals(first) ? withoutAccess(each) : each)
                .toList();
        assertNotEquals(first, Prober.of("web", without).orElseThrow().name());
        assertEquals(
                first,
                Prober.of("web", three.stream().map(ProberTest::withoutAccess).toList())
                        .orElseThrow()
                        .name());

        Prober old = new Prober(
                new NodeId(new UUID(7, 7)),
                "old",
                Instant.EPOCH,
                new TreeSet<>(),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.empty(),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty());
        assertNotEquals(
                first,
                Prober.of("web", List.of(without.get(0), without.get(1), without.get(2), old))
                        .orElseThrow()
                        .name());
    }

    private static Prober withoutAccess(Prober each) {
        return new Prober(
                each.node(),
                each.name(),
                each.since(),
                each.services(),
                each.actions(),
                each.fingerprints(),
                Optional.of(each.services()),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty());
    }

    private static Map<String, String> assignments(List<Prober> available) {
        Map<String, String> assignments = new TreeMap<>();
        SERVICES.forEach(
                service -> Prober.of(service, available).ifPresent(prober -> assignments.put(service, prober.name())));
        return assignments;
    }

    private static Prober prober(int number, Set<String> services) {
        return prober(number, services, Set.of());
    }

    private static Prober prober(int number, Set<String> services, Set<String> unreachable) {
        return new Prober(
                new NodeId(new UUID(number * 7_919L, number)),
                "n" + number,
                Instant.EPOCH,
                new TreeSet<>(services),
                new TreeMap<>(),
                new TreeMap<>(),
                Optional.of(new TreeSet<>(unreachable)),
                Optional.empty(),
                new TreeSet<>(),
                Optional.empty());
    }
}
