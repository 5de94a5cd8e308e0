package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.List;
import java.util.stream.Stream;

/**
 * The nodes to which a healthy package can move together with its group. All nodes compute the same result.
 *
 * @param group the packages that run together; the first package determines the node
 */
public record Destinations(PackagesSnapshot packages, List<String> group) {

    /** Returns true if there is a node to which a planned move is expected to succeed. */
    public boolean exist() {
        return candidates()
                .anyMatch(node ->
                        packages.isNode(node, PackagesSnapshot::isAvailable) && !lacksLink(node) && !hasFailedOn(node));
    }

    public boolean lacksLink(String node) {
        return group.stream().anyMatch(each -> packages.reportsLink(each, node, HostFacts.Link.DOWN));
    }

    boolean hasFailedOn(String node) {
        return group.stream().anyMatch(each -> packages.reportsFailedStart(each, node));
    }

    /** Returns the nodes on which the last start has failed. */
    public List<String> failed() {
        return packages.status().nodes().stream()
                .map(NodeStatus::name)
                .filter(this::hasFailedOn)
                .toList();
    }

    /**
     * Returns true if a node in maintenance is a candidate, and so offers to take the package back; see
     * {@link MaintenanceMove}.
     */
    boolean hasReturningNode() {
        return candidates()
                .filter(node -> packages.isNode(
                        node,
                        row -> row.state() == NodeState.ONLINE
                                && PackagesSnapshot.isInMaintenance(row)
                                && packages.holder(group.get(0))
                                        .filter(holder -> holder.node().equals(row.id()))
                                        .isEmpty()))
                .anyMatch(node -> !hasFailedOn(node));
    }

    private Stream<String> candidates() {
        return group.stream().limit(1).flatMap(first -> packages.candidates(first).stream());
    }
}
