package io.arewealive.core.consensus.health;

import io.arewealive.status.NodeKind;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.List;

/**
 * A node with its last known description, as one node observes it.
 *
 * @param isOnline whether the node is online or only suspect
 * @param isDrained whether the node has a maintenance window of its own
 * @param isCurrent whether the description is known to be up to date
 * @param isClusterInMaintenance whether a maintenance window of the whole cluster applies to the node
 */
public record DescribedNode(
        String name,
        boolean isOnline,
        boolean isDrained,
        boolean isCurrent,
        NodeDescription description,
        boolean isClusterInMaintenance) {

    /** Creates the input of the rules from a row of the status. */
    public static DescribedNode of(NodeStatus row, NodeDescription description, boolean isCurrent) {
        boolean isOnline = row.state() == NodeState.ONLINE || row.state() == NodeState.SUSPECT;
        return new DescribedNode(
                row.name(),
                isOnline,
                row.isDrained(),
                isOnline && isCurrent,
                description,
                row.maintenance().isPresent() && !row.isDrained());
    }

    /** Returns the checks whose results are current. */
    List<CheckReport> checks() {
        return isCurrent ? description.checks() : List.of();
    }

    /** Returns true if the node has joined, is not stopping and is not drained, so that its failures matter. */
    boolean isInService() {
        return isOnline && description.isServing() && !isDrained;
    }

    /** Returns true if the node is willing to receive traffic, apart from its health. */
    boolean takesTraffic() {
        return isInService() && !description.refusesTraffic();
    }

    /**
     * Returns true if the node may be an application instance that is in service. That includes a node that has
     * published nothing.
     */
    boolean mayServeApplication() {
        return description.kind() == NodeKind.UNKNOWN
                ? isOnline && !isDrained
                : description.kind() == NodeKind.APPLICATION && isInService();
    }

    /** Returns true if the node takes traffic, at least one of its checks works, and all essential checks work. */
    boolean isUp() {
        return takesTraffic()
                && checks().stream().anyMatch(check -> check.state().isWorking())
                && description.essentialChecks().allMatch(check -> check.state().isWorking());
    }
}
