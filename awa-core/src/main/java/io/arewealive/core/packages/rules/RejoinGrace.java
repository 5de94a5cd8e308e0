package io.arewealive.core.packages.rules;

import io.arewealive.core.packages.records.PackageView;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Delays the fencing of nodes that are still offline when the quorum returns, so that they have time to report their
 * stops. For example, the ports of a restarted switch come up seconds apart. A holder on the last port has long since
 * stopped its package, and only needs to reconnect to report the stop.
 *
 * <p>There is no grace period if the quorum was missing only for a Raft election. Such a short outage need not be a
 * network problem: if the holder was the Raft leader, the loss of the holder itself causes an election. Not
 * thread-safe.
 */
final class RejoinGrace {
    private static final Duration GRACE = Duration.ofSeconds(10);
    private static final Duration MAINTENANCE_GRACE = Duration.ofMinutes(1);
    private static final Duration LONGEST_ELECTION = Duration.ofSeconds(5);

    /** The nodes that were lost at any time during the current quorum outage. */
    private final Set<NodeId> lost = new HashSet<>();

    /** The nodes that have not been online since the quorum returned, each with the time of that return. */
    private final Map<NodeId, Long> absent = new HashMap<>();

    private OptionalLong outageNanos = OptionalLong.empty();

    void observe(PackageStep step) {
        PackageView view = step.view();
        Stream<NodeId> nodes = view.status().nodes().stream().map(NodeStatus::id);
        if (!view.status().quorum()) {
            outageNanos = OptionalLong.of(outageNanos.orElse(step.nanos()));
            nodes.filter(view::isLost).forEach(lost::add);
        } else if (outageNanos.isPresent()) {
            if (!lost.stream().allMatch(view::isLost) || step.hasElapsed(outageNanos.getAsLong(), LONGEST_ELECTION)) {
                nodes.forEach(node -> absent.put(node, step.nanos()));
            }
            lost.clear();
            outageNanos = OptionalLong.empty();
        }
        absent.keySet()
                .removeIf(node -> view.row(node)
                        .filter(row -> row.state() != NodeState.ONLINE)
                        .isEmpty());
    }

    /**
     * Returns true if the node must not be fenced yet.
     *
     * @param turn how long this node waits for other nodes to fence first
     */
    boolean protects(PackageStep step, NodeId node, Duration turn) {
        Long sinceNanos = absent.get(node);
        boolean isInMaintenance =
                step.view().row(node).flatMap(NodeStatus::maintenance).isPresent();
        return sinceNanos != null
                && !step.hasElapsed(sinceNanos, turn.plus(isInMaintenance ? MAINTENANCE_GRACE : GRACE));
    }
}
