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
 * Selects the neighbours of a node on the ring of all nodes in the order of their ids. The ids are random, so the nodes of a rack or a site are
 * spread over the ring.
 *
 * <p>In each direction, the neighbours are the next node that is present and all absent ones before it, whose return is thus noticed. After
 * several losses in a row, as in a network partition, the selection looks further ahead, so that a long run of unreachable nodes is not found
 * one timeout at a time.
 */
public final class Ring {
    /** Up to this number of nodes, each one monitors all others and has a connection to each. */
    public static final int MAX_SMALL_CLUSTER = 6;

    /** A single loss is usually the failure of that node alone, which is not worth more connections. */
    private static final int MIN_LOSSES_FOR_LOOKAHEAD = 2;

    private static final int LOOKAHEAD_PER_LOSS = 4;
    private static final int MAX_LOOKAHEAD = 64;

    private Ring() {}

    /** What is known about a node on the ring. */
    public enum Presence {
        /** This node has just received a message from it. */
        HEARD,
        /** It counts as online, but this node has no recent evidence of its own. */
        PRESUMED,
        /** This node has just observed its loss. */
        JUST_LOST,
        /** It is not running, or has been unreachable for a while. */
        ABSENT
    }

    /**
     * Returns the neighbours of a node.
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

    /** Returns in each direction the given number of the nearest nodes that are eligible. */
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

    /** Returns the other nodes in the order in which a walk around the ring passes them, clockwise and anticlockwise. */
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
