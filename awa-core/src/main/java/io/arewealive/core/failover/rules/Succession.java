package io.arewealive.core.failover.rules;

import io.arewealive.core.failover.rules.ClusterSnapshot.FormerHolder;
import io.arewealive.core.failover.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.node.NodeId;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Predicts the next leader, by the same rules as the election. */
public final class Succession {

    private Succession() {}

    /**
     * Returns the name of the node that would take over if the holder were lost now; empty if there is no holder, or no node that could
     * take over.
     */
    public static Optional<String> next(String name, LeadershipState state, Map<NodeId, ObservedNode> neighbours) {
        return state.held().flatMap(held -> {
            NodeId holder = held.holder().node();
            Map<NodeId, ObservedNode> others = new TreeMap<>(neighbours);
            others.remove(holder);
            var vacant = new LeadershipState(
                    Optional.empty(),
                    state.candidates(),
                    Optional.of(new FormerHolder(held.holder(), LeadershipEnd.LEASE_EXPIRED)),
                    Optional.empty());
            var snapshot = new ClusterSnapshot(holder, "", true, new TreeMap<>(Map.of(name, vacant)), others, true);
            return new LeaderPlacement(name, snapshot).first().map(Candidate::name);
        });
    }
}
