package io.arewealive.spring;

import io.arewealive.Awa;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.util.Optional;

/** Finds this node in the status of the cluster. */
final class OwnNode {

    private OwnNode() {}

    /** Returns the status of this node; empty until the node is in the node table. */
    static Optional<NodeStatus> of(Awa awa) {
        ClusterStatus status = awa.status();
        return status.nodes().stream()
                .filter(node -> node.id().equals(status.viewerId()))
                .findFirst();
    }
}
