package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the nodes that can take over from this node, and therefore must be notified when its process exits. */
public final class Successors {

    private Successors() {}

    /**
     * Returns the addresses of the other nodes that are candidates for any leadership. The Raft leader comes first,
     * because its writes need no extra network hop.
     */
    public static List<GuardEndpoint> of(NodeSnapshot snapshot, Map<String, LeadershipState> leaderships) {
        Set<NodeId> others =
                snapshot.status().nodes().stream().map(NodeStatus::id).collect(Collectors.toCollection(HashSet::new));
        for (var states = leaderships.values().iterator(); states.hasNext() && !others.isEmpty(); ) {
            states.next().candidates().forEach(candidate -> others.remove(candidate.node()));
        }
        others.add(snapshot.status().viewerId());
        return snapshot.status().nodes().stream()
                .filter(node -> !others.contains(node.id()))
                .sorted(Comparator.comparing((NodeStatus node) -> node.role() != Role.LEADER)
                        .thenComparing(NodeStatus::name))
                .map(node -> new GuardEndpoint(node.host(), node.port()))
                .toList();
    }

    /**
     * Returns the addresses from {@link #of}, followed by the addresses of all other online nodes, because any node can
     * record the loss of a job run.
     */
    public static List<GuardEndpoint> withJobs(NodeSnapshot snapshot, Map<String, LeadershipState> leaderships) {
        Stream<GuardEndpoint> others = snapshot.status().nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE
                        && !node.id().equals(snapshot.status().viewerId()))
                .map(node -> new GuardEndpoint(node.host(), node.port()));
        return Stream.concat(of(snapshot, leaderships).stream(), others)
                .distinct()
                .toList();
    }
}
