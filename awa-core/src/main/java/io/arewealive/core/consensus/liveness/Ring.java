package io.arewealive.core.consensus.liveness;

import io.arewealive.node.NodeId;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Selects the neighbors that a node monitors, on a ring of all nodes ordered by id. The ids are random, so the nodes of
 * a rack or a site are spread over the ring.
 *
 * <p>In each direction, the neighbors are the next live node and all absent nodes before it, so that their return is
 * noticed. After several losses in a row, as in a network partition, the selection looks further ahead, so that a long
 * run of unreachable nodes is not discovered one timeout at a time.
 */
public final class Ring {
    /** In a cluster of up to this many nodes, each node monitors all others and has a connection to each of them. */
    public static final int MAX_SMALL_CLUSTER = 6;

    /**
     * A node monitors additional nodes along the ring once it has lost at least this many neighbors. A single loss is
     * usually an isolated failure, which does not justify more connections.
     */
    private static final int MIN_LOSSES_FOR_LOOKAHEAD = 2;

    private static final int LOOKAHEAD_PER_LOSS = 4;
    private static final int MAX_LOOKAHEAD = 64;

    private Ring() {}

    /** This node's knowledge of whether another node on the ring is alive. */
    public enum Presence {
        /** This node has recently received a message from the other node. */
        HEARD,
        /** The other node counts as online, but this node has no recent evidence of its own. */
        PRESUMED,
        /** This node has just observed the loss of the other node. */
        JUST_LOST,
        /** The other node is not running, or has been unreachable for a while. */
        ABSENT
    }

    /**
     * Returns the neighbors of a node.
     *
     * @param others all other nodes
     */
    public static Set<NodeId> neighbours(
            NodeId self, NavigableSet<NodeId> others, Function<NodeId, Presence> presence) {
        Set<NodeId> neighbours = new TreeSet<>();
        for (Iterator<NodeId> direction : directions(self, others)) {
            walk(direction, presence, neighbours);
        }
        return neighbours;
    }

    /** Returns the {@code count} nearest eligible nodes in each direction. */
    public static Set<NodeId> nearest(
            NodeId self, NavigableSet<NodeId> others, Predicate<NodeId> isEligible, int count) {
        Set<NodeId> nearest = new TreeSet<>();
        for (Iterator<NodeId> direction : directions(self, others)) {
            for (int found = 0; found < count && direction.hasNext(); ) {
                NodeId node = direction.next();
                if (isEligible.test(node)) {
                    nearest.add(node);
                    found++;
                }
            }
        }
        return nearest;
    }

    /** Returns two iterators over the other nodes, which walk around the ring clockwise and counterclockwise. */
    private static List<Iterator<NodeId>> directions(NodeId self, NavigableSet<NodeId> others) {
        return others.isEmpty() ? List.of() : List.of(around(self, others), around(self, others.descendingSet()));
    }

    private static Iterator<NodeId> around(NodeId self, NavigableSet<NodeId> others) {
        Iterator<NodeId> after = others.tailSet(self, false).iterator();
        Iterator<NodeId> before = others.headSet(self, false).iterator();
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return after.hasNext() || before.hasNext();
            }

            @Override
            public NodeId next() {
                return after.hasNext() ? after.next() : before.next();
            }
        };
    }

    private static void walk(Iterator<NodeId> direction, Function<NodeId, Presence> presence, Set<NodeId> neighbours) {
        int losses = 0;
        int presumed = 0;
        while (direction.hasNext()) {
            NodeId node = direction.next();
            neighbours.add(node);
            Presence known = presence.apply(node);
            losses += known == Presence.JUST_LOST ? 1 : 0;
            presumed += known == Presence.PRESUMED ? 1 : 0;
            if (known == Presence.HEARD || presumed >= lookahead(losses)) {
                return;
            }
        }
    }

    private static int lookahead(int losses) {
        return losses < MIN_LOSSES_FOR_LOOKAHEAD ? 1 : Math.min(MAX_LOOKAHEAD, losses * LOOKAHEAD_PER_LOSS);
    }
}
