package io.arewealive.core.node.api;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.ProblemCode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Adds the lost instances to the status that views show. Thread-safe. */
final class LostInstanceRows {

    private record Result(ClusterStatus ofMembers, List<NodeStatus> lost, ClusterStatus shown) {}

    private volatile @Nullable Result last;

    /**
     * Returns the status with a row for each lost instance that it reports. Returns the same object while the arguments
     * do not change.
     */
    @SuppressWarnings("ReferenceEquality") // comparing two statuses would scan their node tables
    ClusterStatus addTo(ClusterStatus ofMembers, List<NodeStatus> lost) {
        if (lost.isEmpty()) {
            return ofMembers;
        }
        Result known = last;
        if (known == null || known.ofMembers() != ofMembers || !known.lost().equals(lost)) {
            known = new Result(ofMembers, lost, merge(ofMembers, lost));
            last = known;
        }
        return known.shown();
    }

    private static ClusterStatus merge(ClusterStatus status, List<NodeStatus> lost) {
        List<NodeStatus> nodes = new ArrayList<>(status.nodes());
        // The status and the rows may come from different steps of the loop.
        lost.stream()
                .filter(row -> isReported(row, status) && !isMember(row, status))
                .forEach(nodes::add);
        nodes.sort(Comparator.comparing(NodeStatus::name));
        return status.with(nodes, status.problems());
    }

    private static boolean isReported(NodeStatus row, ClusterStatus status) {
        return status.problems().stream()
                .anyMatch(each -> each.code() == ProblemCode.INSTANCE_LOST
                        && each.subject().equals(row.name()));
    }

    private static boolean isMember(NodeStatus row, ClusterStatus status) {
        return status.nodes().stream()
                .anyMatch(node -> node.id().equals(row.id()) || node.name().equals(row.name()));
    }
}
