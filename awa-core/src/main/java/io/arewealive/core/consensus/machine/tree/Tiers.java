package io.arewealive.core.consensus.machine.tree;

import io.arewealive.core.consensus.liveness.RendezvousHash;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Divides observers into tiers, and assigns each observer the nodes in the tier above from which it pulls the log.
 *
 * <p>The assignment uses rendezvous hashing, so that the loss of a node reassigns few observers, with a limit on the
 * load of each node (Mirrokni, Thorup and Zadimoghaddam, "Consistent Hashing with Bounded Loads", 2016). The observers
 * choose in list order, so a later observer never displaces an earlier one.
 *
 * @param voters the voters that serve the first tier
 * @param observers the observers, beginning with the first tier
 */
record Tiers(List<NodeId> voters, List<NodeId> observers, int firstTierSize) {

    /** The factor by which each tier is larger than the tier above. */
    private static final int FAN_OUT = 4;

    /** The maximum number of nodes that an observer serves. Each served node costs it one message per second. */
    private static final int MAX_SERVED = FAN_OUT + 1;

    /** A range of the observer list, and the nodes in the tier above that serve it. */
    private record Tier(List<NodeId> above, int start, int size) {
        int end() {
            return start + size;
        }

        int maxLoad() {
            return (int) Math.ceil((double) size * MAX_SERVED / FAN_OUT / above.size());
        }
    }

    /**
     * Returns the node from which an observer pulls, followed by its fallback. An observer that is not listed is
     * treated as the last observer.
     */
    List<NodeId> upstreamsOf(NodeId observer) {
        int listed = observers.indexOf(observer);
        int index = listed >= 0 ? listed : observers.size();
        Tier tier = firstTier();
        while (index >= tier.end()) {
            tier = next(tier);
        }
        int[] loads = new int[tier.above().size()];
        for (NodeId earlier : observers.subList(tier.start(), index)) {
            assign(earlier, tier, loads);
        }
        return upstreams(observer, tier, loads);
    }

    /**
     * Returns the observers that pull from one of these nodes, each with its {@linkplain #upstreamsOf upstream nodes}.
     */
    Map<NodeId, List<NodeId>> servedBy(Set<NodeId> nodes) {
        Map<NodeId, List<NodeId>> served = new LinkedHashMap<>();
        for (Tier tier = firstTier(); tier.start() < observers.size(); tier = next(tier)) {
            if (tier.above().stream().anyMatch(nodes::contains)) {
                int[] loads = new int[tier.above().size()];
                for (NodeId observer : membersOf(tier)) {
                    served.put(observer, upstreams(observer, tier, loads));
                }
            }
        }
        served.values().removeIf(upstreams -> !nodes.contains(upstreams.get(0)));
        return served;
    }

    private Tier firstTier() {
        return new Tier(voters, 0, firstTierSize);
    }

    private Tier next(Tier tier) {
        return new Tier(membersOf(tier), tier.end(), tier.size() * FAN_OUT);
    }

    private List<NodeId> membersOf(Tier tier) {
        return observers.subList(tier.start(), Math.min(tier.end(), observers.size()));
    }

    private static List<NodeId> upstreams(NodeId observer, Tier tier, int[] loads) {
        List<NodeId> upstreams = new ArrayList<>();
        int chosen = assign(observer, tier, loads);
        if (chosen >= 0) {
            NodeId first = tier.above().get(chosen);
            upstreams.add(first);
            tier.above().stream()
                    .filter(node -> !node.equals(first))
                    .min(Comparator.comparingLong(node -> RendezvousHash.of(observer, node)))
                    .ifPresent(upstreams::add);
        }
        return upstreams;
    }

    /**
     * Assigns an observer to the best-ranked node in the tier above that has spare capacity. Returns the index of that
     * node, or -1 if the tier above is empty.
     */
    private static int assign(NodeId observer, Tier tier, int[] loads) {
        int maxLoad = tier.maxLoad();
        int best = -1;
        long bestHash = Long.MAX_VALUE;
        for (int i = 0; i < loads.length; i++) {
            long hash = RendezvousHash.of(observer, tier.above().get(i));
            if (loads[i] < maxLoad && hash <= bestHash) {
                best = i;
                bestHash = hash;
            }
        }
        if (best >= 0) {
            loads[best]++;
        }
        return best;
    }
}
