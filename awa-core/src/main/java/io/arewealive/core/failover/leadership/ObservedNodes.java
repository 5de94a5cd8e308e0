package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.problems.WriteFailures;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Role;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Converts the nodes of a status into the form that the rules use. */
final class ObservedNodes {

    private ObservedNodes() {}

    static Map<NodeId, ObservedNode> of(ClusterStatus status) {
        Map<NodeId, ObservedNode> neighbours = new TreeMap<>();
        Set<String> diskProblems = WriteFailures.nodesWithDiskProblems(status);
        status.nodes()
                .forEach(node -> neighbours.put(
                        node.id(),
                        new ObservedNode(
                                node.name(),
                                node.id().equals(status.viewerId()) || node.state() == NodeState.ONLINE,
                                node.role() == Role.LEADER,
                                node.maintenance().isPresent(),
                                diskProblems.contains(node.name()),
                                node.info().fitness())));
        return neighbours;
    }
}
