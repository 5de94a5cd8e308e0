package io.arewealive.core.fleet.check;

import java.util.ArrayList;
import java.util.List;

/**
 * A group of nodes that receive a request through one of them.
 *
 * @param head receives the request directly
 * @param rest receive it from the head
 */
record GossipShare(String head, List<String> rest) {

    /** Copies the list. */
    public GossipShare {
        rest = List.copyOf(rest);
    }

    /**
     * Divides nodes into at most {@code most} shares of equal size. Each node then contacts no more than that many others, and the number
     * of steps until a request reaches all nodes grows with the logarithm of their number.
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
