package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.node.NodeId;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Predicts the next leaders, by the same rules as the election. */
public final class Succession {

    private Succession() {}

    /**
     * Returns for each leadership the name of the node that would take over if its holder were lost now, if there is
     * such a node.
     */
    public static Map<String, String> next(SortedMap<String, LeadershipState> states, Map<NodeId, ObservedNode> nodes) {
        Map<NodeId, Set<String>> byHolder = new TreeMap<>();
        states.forEach((name, state) -> state.held()
                .ifPresent(held -> byHolder.computeIfAbsent(held.holder().node(), unused -> new TreeSet<>())
                        .add(name)));
        Map<String, String> next = new HashMap<>();
        byHolder.forEach((holder, names) -> {
            Map<NodeId, ObservedNode> others = new TreeMap<>(nodes);
            others.remove(holder);
            ClusterSnapshot afterLoss = new ClusterSnapshot(holder, "", true, states, others, true).without(names);
            var plan = new GroupPlan(afterLoss, Map.of());
            for (String name : names) {
                new LeaderPlacement(name, afterLoss, plan.successorOf(name))
                        .first()
                        .map(first -> nodes.get(first.node()))
                        .ifPresent(first -> next.put(name, first.name()));
            }
        });
        return next;
    }
}
