package io.arewealive.core.consensus.machine.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TiersTest {
    private final Random random = new Random(1);
    private final List<NodeId> voters = ids(2);

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 20, 21, 100, 101, 420, 1_000})
    void noObserverServesMoreThanFiveAndAllPullFromEarlierNodes(int size) {
        var tiers = new Tiers(voters, ids(size), 20);
        Map<NodeId, Integer> loads = new HashMap<>();
        Set<NodeId> earlier = new HashSet<>(voters);

        for (NodeId observer : tiers.observers()) {
            List<NodeId> upstreams = tiers.upstreamsOf(observer);
            assertEquals(2, Set.copyOf(upstreams).size());
            assertTrue(earlier.containsAll(upstreams));
            loads.merge(upstreams.get(0), 1, Integer::sum);
            earlier.add(observer);
        }

        loads.forEach((node, load) -> assertTrue(load <= (voters.contains(node) ? 13 : 5), load + " served"));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 19, 20, 99, 100, 300})
    void newObserverMovesNobodyAndKeepsItsUpstreamNodesOnceItIsListed(int size) {
        List<NodeId> observers = ids(size + 1);
        var before = new Tiers(voters, observers.subList(0, size), 20);
        var after = new Tiers(voters, observers, 20);

        observers.forEach(observer -> assertEquals(before.upstreamsOf(observer), after.upstreamsOf(observer)));
    }

    /** Each move needs a new connection. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {47, 97, 297})
    void lossOfAnObserverMovesFewOthers(int size) {
        var before = new Tiers(voters, ids(size), 20);
        Map<NodeId, List<NodeId>> assigned = allUpstreams(before);
        int moves = 0;

        for (NodeId lost : before.observers()) {
            List<NodeId> remaining = new ArrayList<>(before.observers());
            remaining.remove(lost);
            moves += (int) allUpstreams(new Tiers(voters, remaining, 20)).entrySet().stream()
                    .filter(each -> !each.getValue()
                            .get(0)
                            .equals(assigned.get(each.getKey()).get(0)))
                    .count();
        }

        assertTrue(moves <= 3 * size, (double) moves / size + " on average");
    }

    @Test
    void leaderFindsTheSameUpstreamNodesAsTheObservers() {
        var tiers = new Tiers(voters, ids(150), 20);
        Set<NodeId> lost = Set.of(
                voters.get(0), tiers.observers().get(3), tiers.observers().get(40));
        Map<NodeId, List<NodeId>> expected = new HashMap<>();
        tiers.observers().forEach(observer -> expected.put(observer, tiers.upstreamsOf(observer)));
        expected.values().removeIf(upstreams -> !lost.contains(upstreams.get(0)));

        assertEquals(expected, tiers.servedBy(lost));
    }

    @Test
    void firstTierHasNoUpstreamNodeIfNoVoterServes() {
        var tiers = new Tiers(List.of(), ids(3), 20);

        assertEquals(List.of(), tiers.upstreamsOf(tiers.observers().get(2)));
        assertEquals(Map.of(), allUpstreams(tiers));
    }

    private static Map<NodeId, List<NodeId>> allUpstreams(Tiers tiers) {
        Set<NodeId> all = new HashSet<>(tiers.voters());
        all.addAll(tiers.observers());
        return tiers.servedBy(all);
    }

    private List<NodeId> ids(int count) {
        return Stream.generate(() -> new NodeId(new UUID(random.nextLong(), random.nextLong())))
                .limit(count)
                .toList();
    }
}
