package io.arewealive.core.storage.log;

import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;

/**
 * The identity of the node that owns a data directory.
 *
 * @param node the node id, generated once
 * @param clusterId the id of the node's cluster; empty until the node has joined a cluster
 * @param clusterName the name of the cluster for which the directory was created
 * @param epoch the epoch of the log in this directory
 * @param starts the incarnation numbers, one for each startup of the node. A new number is durable before any other
 *     node learns of it
 */
public record Identity(
        NodeId node, Optional<UUID> clusterId, String clusterName, Epoch epoch, IncarnationHistory starts) {

    /** Checks the name. */
    public Identity {
        if (clusterName.isBlank() || clusterName.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException(
                    "the cluster name \"" + clusterName + "\" is blank or contains control characters");
        }
    }

    /** Returns the incarnation of the last startup. */
    public long incarnation() {
        return starts.last();
    }

    /** Creates the identity of a node that was never started. */
    static Identity create(String clusterName) {
        return new Identity(NodeId.random(), Optional.empty(), clusterName, Epoch.FIRST, IncarnationHistory.NONE);
    }

    Identity started() {
        int mark = (int) (UUID.randomUUID().getMostSignificantBits() >>> 32);
        return new Identity(node, clusterId, clusterName, epoch, starts.next(mark));
    }

    Identity withCluster(UUID id) {
        return new Identity(node, Optional.of(id), clusterName, epoch, starts);
    }

    Identity withNode(NodeId id) {
        return new Identity(id, clusterId, clusterName, epoch, starts);
    }

    Identity withEpoch(Epoch next) {
        return new Identity(node, clusterId, clusterName, next, starts);
    }
}
