package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.rules.Candidate;
import io.arewealive.core.failover.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.process.guard.GuardEndpoint;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Role;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The nodes that can take over from this one, and therefore must be notified of its end. */
public final class Successors {

    private Successors() {}

    /** Returns their addresses. The leader of the log comes first, because its writes need no extra network hop. */
    public static List<GuardEndpoint> of(NodeSnapshot snapshot, Map<String, LeadershipState> leaderships) {
        Set<NodeId> candidates = leaderships.values().stream()
                .flatMap(state -> state.candidates().stream())
                .map(Candidate::node)
                .collect(Collectors.toCollection(TreeSet::new));
        candidates.remove(snapshot.status().viewerId());
        return snapshot.status().nodes().stream()
                .filter(node -> candidates.contains(node.id()))
                .sorted(Comparator.comparing((NodeStatus node) -> node.role() != Role.LEADER)
                        .thenComparing(NodeStatus::name))
                .map(node -> new GuardEndpoint(node.host(), node.port()))
                .toList();
    }

    /** Returns the same, followed by all other nodes that are online: each of them can record the loss of a run. */
    static List<GuardEndpoint> withJobs(NodeSnapshot snapshot, Map<String, LeadershipState> leaderships) {
        Stream<GuardEndpoint> others = snapshot.status().nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE
                        && !node.id().equals(snapshot.status().viewerId()))
                .map(node -> new GuardEndpoint(node.host(), node.port()));
        return Stream.concat(of(snapshot, leaderships).stream(), others)
                .distinct()
                .toList();
    }
}
