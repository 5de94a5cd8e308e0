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

/** The nodes that can take over from this one, and therefore must be notified of its end. */
public final class Successors {

    private Successors() {}

    /** Returns their addresses. The leader of the log comes first, because its writes need no extra network hop. */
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

    /** Returns the same, followed by all other nodes that are online: each of them can record the loss of a run. */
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
