package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.node.NodeId;
import io.arewealive.testkit.RandomInput;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MajorityTest {

    private static final List<Integer> NUMBERS = List.of(0, 1, 2, 3, 4, 5, 6, 7);

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 2", "4, 3", "5, 3", "6, 4", "7, 4"})
    void majorityIsMoreThanHalf(int voters, int needed) {
        var membership = Membership.of(first(voters));

        assertTrue(Majority.of(membership, first(needed)::contains));
        assertFalse(Majority.of(membership, first(needed - 1)::contains));
    }

    @Test
    void emptyMembershipHasNoMajority() {
        assertFalse(Majority.of(Membership.none(), node -> true));
        assertEquals(Long.MIN_VALUE, Majority.reached(Membership.none(), node -> 7));
    }

    @Test
    void jointMembershipRequiresBothMajorities() {
        var joint = new Membership(new TreeSet<>(SimCluster.idsOf(0, 1, 2)), new TreeSet<>(SimCluster.idsOf(0, 3, 4)));

        assertFalse(Majority.of(joint, SimCluster.idsOf(0, 1, 2)::contains));
        assertFalse(Majority.of(joint, SimCluster.idsOf(0, 3, 4)::contains));
        assertTrue(Majority.of(joint, SimCluster.idsOf(0, 1, 3)::contains));
    }

    @Test
    void reachedIsTheHighestValueOfAMajority() {
        RandomInput.check(1_000, input -> {
            Membership membership = membership(input);
            List<Integer> values = input.list(8, 8, () -> input.between(0, 9));
            long reached = Majority.reached(membership, node -> values.get(SimCluster.numberOf(node)));

            for (int value = 0; value <= 9; value++) {
                int wanted = value;
                assertEquals(
                        value <= reached,
                        Majority.of(membership, node -> values.get(SimCluster.numberOf(node)) >= wanted),
                        "value " + value);
            }
        });
    }

    @Test
    void majoritiesOfTheSameVotersOverlap() {
        RandomInput.check(1_000, input -> {
            Membership membership = membership(input);
            List<Integer> one = input.subset(NUMBERS, 0, 8);
            List<Integer> other = input.subset(NUMBERS, 0, 8);
            boolean both = Majority.of(membership, node -> one.contains(SimCluster.numberOf(node)))
                    && Majority.of(membership, node -> other.contains(SimCluster.numberOf(node)));
            var common = new HashSet<>(one);
            common.retainAll(other);

            assertTrue(!both || !common.isEmpty());
        });
    }

    @Test
    void jointMajorityIncludesMajoritiesOfOldAndNewVoters() {
        RandomInput.check(1_000, input -> {
            Membership joint = membership(input);
            List<Integer> yes = input.subset(NUMBERS, 0, 8);
            if (Majority.of(joint, node -> yes.contains(SimCluster.numberOf(node)))) {
                assertTrue(Majority.of(Membership.of(joint.voters()), node -> yes.contains(SimCluster.numberOf(node))));
                assertTrue(!joint.isJoint()
                        || Majority.of(
                                Membership.of(joint.outgoing()), node -> yes.contains(SimCluster.numberOf(node))));
            }
        });
    }

    private static Membership membership(RandomInput input) {
        List<NodeId> nodes = NUMBERS.stream().map(SimCluster::idOf).toList();
        return new Membership(new TreeSet<>(input.subset(nodes, 1, 7)), new TreeSet<>(input.subset(nodes, 0, 7)));
    }

    private static Set<NodeId> first(int count) {
        var nodes = new HashSet<NodeId>();
        for (int i = 0; i < count; i++) {
            nodes.add(SimCluster.idOf(i));
        }
        return nodes;
    }
}
