package io.arewealive.core.consensus.liveness;

import io.arewealive.node.NodeId;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;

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
        for (NavigableSet<NodeId> direction : List.of(others, others.descendingSet())) {
            walk(List.of(direction.tailSet(self, false), direction.headSet(self, false)), presence, neighbours);
        }
        return neighbours;
    }

    private static void walk(List<Set<NodeId>> arcs, Function<NodeId, Presence> presence, Set<NodeId> neighbours) {
        int losses = 0;
        int presumed = 0;
        for (Set<NodeId> arc : arcs) {
            for (NodeId node : arc) {
                neighbours.add(node);
                Presence known = presence.apply(node);
                losses += known == Presence.JUST_LOST ? 1 : 0;
                presumed += known == Presence.PRESUMED ? 1 : 0;
                if (known == Presence.HEARD || presumed >= lookahead(losses)) {
                    return;
                }
            }
        }
    }

    private static int lookahead(int losses) {
        return losses < MIN_LOSSES_FOR_LOOKAHEAD ? 1 : Math.min(MAX_LOOKAHEAD, losses * LOOKAHEAD_PER_LOSS);
    }
}
