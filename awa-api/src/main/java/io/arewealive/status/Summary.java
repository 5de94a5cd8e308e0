package io.arewealive.status;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import java.util.Collection;
import java.util.List;

/**
 * The number of nodes in each state; see {@link NodeState}.
 *
 * @param total all nodes in the node table
 * @param online responded within the liveness timeout
 * @param suspect silent for longer, failure not confirmed
 * @param offline process confirmed to have exited, or silent beyond the confirmation time
 * @param left left gracefully
 * @param unknown not heard from since the reporting node started
 */
public record Summary(int total, int online, int suspect, int offline, int left, int unknown) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Summary> COLUMNS = new Columns<>(
            "Summary",
            "The number of nodes in each state.",
            List.of(
                    Column.integer("nodesTotal", "nodes", "Number of nodes in the node table.", Summary::total),
                    Column.integer(
                            "nodesOnline",
                            "nodes",
                            "Nodes that responded within the liveness timeout.",
                            Summary::online),
                    Column.integer(
                            "nodesSuspect",
                            "nodes",
                            "Nodes that are silent, but whose failure is not confirmed.",
                            Summary::suspect),
                    Column.integer(
                            "nodesOffline",
                            "nodes",
                            "Nodes whose process has exited, or that have stayed silent beyond the"
                                    + " confirmation time.",
                            Summary::offline),
                    Column.integer("nodesLeft", "nodes", "Nodes that left gracefully.", Summary::left),
                    Column.integer(
                            "nodesUnknown",
                            "nodes",
                            "Nodes that the reporting node has not heard from since its startup.",
                            Summary::unknown)),
            row -> new Summary(
                    row.integer("nodesTotal"),
                    row.integer("nodesOnline"),
                    row.integer("nodesSuspect"),
                    row.integer("nodesOffline"),
                    row.integer("nodesLeft"),
                    row.integer("nodesUnknown")));

    /** Counts the nodes. */
    public static Summary of(Collection<NodeStatus> nodes) {
        return new Summary(
                nodes.size(),
                count(nodes, NodeState.ONLINE),
                count(nodes, NodeState.SUSPECT),
                count(nodes, NodeState.OFFLINE),
                count(nodes, NodeState.LEFT),
                count(nodes, NodeState.UNKNOWN));
    }

    private static int count(Collection<NodeStatus> nodes, NodeState state) {
        return (int) nodes.stream().filter(node -> node.state() == state).count();
    }
}
