package io.arewealive.core.node;

import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.storage.pool.Dependence;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;

/** Determines whether leases or work depend on this node's connection to the database. */
final class DatabaseDependence {

    private DatabaseDependence() {}

    /**
     * Returns what is currently at stake if this node loses its database connection.
     *
     * @param hasWork whether this node has a job, or is a candidate for a leadership
     */
    static Dependence of(NodeSnapshot snapshot, QuorumSetting mode, boolean hasWork) {
        ClusterStatus status = snapshot.status();
        boolean isFollower =
                status.leader().filter(name -> !name.equals(status.viewer())).isPresent();
        if (isFollower || (mode != QuorumSetting.DATABASE && votersSuffice(status))) {
            return Dependence.NONE;
        }
        if (snapshot.keys().view().totals().leases() > 0) {
            return Dependence.LEASES;
        }
        return hasWork ? Dependence.WORK : Dependence.NONE;
    }

    private static boolean votersSuffice(ClusterStatus status) {
        long online = status.nodes().stream()
                .filter(node ->
                        node.state() == NodeState.ONLINE && status.voters().contains(node.name()))
                .count();
        return online >= 2 && online == status.voters().size();
    }
}
