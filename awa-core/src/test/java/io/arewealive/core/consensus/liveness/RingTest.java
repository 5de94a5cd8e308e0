package io.arewealive.core.consensus.liveness;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.node.NodeId;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** In the patterns, the nodes follow this one on the ring: h is heard, p presumed, l just lost, a absent. */
class RingTest {
    @ParameterizedTest
    @CsvSource({
        "hpppph, 1 6",
        "pppppp, 1 6",
        "aahppap, 1 2 3 7",
        "lppppp, 1 2 6",
        "llppppppppppp, 1 2 3 4 5 6 7 8 9 10 13",
        "llphppp, 1 2 3 4 7",
        "hpppphll, 1 6 7 8",
        "aaa, 1 2 3",
        "h, 1"
    })
    void selectsNeighboursWhereverTheNodeIsOnTheRing(String pattern, String expected) {
        int size = pattern.length() + 1;
        for (int self = 0; self < size; self++) {
            NavigableMap<NodeId, Integer> distances = distances(self, size);

            Set<NodeId> neighbours = Ring.neighbours(
                    id(self),
                    distances.navigableKeySet(),
                    node -> presence(pattern.charAt(distances.getOrDefault(node, 0) - 1)));

            assertEquals(expected, describe(neighbours, distances));
        }
    }

    /** Only the absent nodes are eligible. */
    @ParameterizedTest
    @CsvSource({"aaaaaa, 2, 1 2 5 6", "hahahaha, 1, 2 8", "hahahahah, 2, 2 4 6 8", "hhah, 2, 3", "hhh, 2, ''"})
    void findsNearestEligibleNodesInBothDirections(String pattern, int count, String expected) {
        for (int self = 0; self <= pattern.length(); self++) {
            NavigableMap<NodeId, Integer> distances = distances(self, pattern.length() + 1);

            Set<NodeId> nearest = Ring.nearest(
                    id(self),
                    distances.navigableKeySet(),
                    node -> pattern.charAt(distances.getOrDefault(node, 0) - 1) == 'a',
                    count);

            assertEquals(expected, describe(nearest, distances));
        }
    }

    private static NavigableMap<NodeId, Integer> distances(int self, int size) {
        NavigableMap<NodeId, Integer> distances = new TreeMap<>();
        for (int distance = 1; distance < size; distance++) {
            distances.put(id((self + distance) % size), distance);
        }
        return distances;
    }

    private static String describe(Set<NodeId> nodes, NavigableMap<NodeId, Integer> distances) {
        return nodes.stream().map(distances::get).sorted().map(String::valueOf).collect(Collectors.joining(" "));
    }

    private static Ring.Presence presence(char letter) {
        return switch (letter) {
            case 'h' -> Ring.Presence.HEARD;
            case 'p' -> Ring.Presence.PRESUMED;
            case 'l' -> Ring.Presence.JUST_LOST;
            default -> Ring.Presence.ABSENT;
        };
    }

    private static NodeId id(int number) {
        return new NodeId(new UUID(0, number));
    }
}
