package io.arewealive.core.fleet.check;

import java.util.ArrayList;
import java.util.List;

/**
 * A group of nodes that receive a request through one member of the group.
 *
 * @param head the node that receives the request directly
 * @param rest the nodes to which the head forwards the request
 */
record GossipShare(String head, List<String> rest) {

    public GossipShare {
        rest = List.copyOf(rest);
    }

    /**
     * Divides nodes into at most {@code maxShares} groups of about equal size. No node then contacts more than {@code
     * maxShares} others, and the number of hops needed to reach all nodes grows logarithmically with the number of
     * nodes.
     */
    public static List<GossipShare> of(List<String> nodes, int maxShares) {
        List<GossipShare> shares = new ArrayList<>();
        int heads = Math.min(maxShares, nodes.size());
        int from = 0;
        for (int i = 0; i < heads; i++) {
            int to = (int) ((long) nodes.size() * (i + 1) / heads);
            shares.add(new GossipShare(nodes.get(from), nodes.subList(from + 1, to)));
            from = to;
        }
        return shares;
    }
}
