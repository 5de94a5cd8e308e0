package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.RoundTrip;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Selects the distant nodes whose latency and clock offset are measured next. In a large cluster, distant nodes are the
 * online nodes that this node does not monitor. Called from the node's loop only.
 */
final class DistantMeasurements {

    private static final long INTERVAL_NANOS = Duration.ofSeconds(10).toNanos();

    /** The longer interval for a cluster without a JGroups view, where each measurement needs a new connection. */
    private static final long INTERVAL_WITHOUT_VIEW_NANOS =
            Duration.ofMinutes(1).toNanos();

    private final MachineContext context;
    private final RoundRobin all = new RoundRobin();
    private final RoundRobin wrongClocks = new RoundRobin();
    private long lastNanos;

    DistantMeasurements(MachineContext context) {
        this.context = context;
        this.lastNanos = context.nanos();
    }

    /**
     * Returns the nodes to measure now. Nodes with an excessive clock offset get additional turns, so that the problem
     * is resolved soon after the clock is corrected.
     */
    List<NodeId> takeTurn() {
        long interval = context.topology().isViewSuspended() ? INTERVAL_WITHOUT_VIEW_NANOS : INTERVAL_NANOS;
        if (!context.topology().isLargeCluster() || context.nanos() - lastNanos < interval) {
            return List.of();
        }
        lastNanos = context.nanos();
        List<NodeId> distant = distantNodes();
        List<NodeId> wrong = distant.stream().filter(this::hasWrongClock).toList();
        return Stream.concat(all.take(distant, 1).stream(), wrongClocks.take(wrong, 1).stream())
                .distinct()
                .toList();
    }

    /**
     * Returns the online nodes that this node does not monitor. The list begins after this node's id, so that nodes
     * that started together do not all ask the same node.
     */
    private List<NodeId> distantNodes() {
        return context.liveness().in(NodeState.ONLINE).stream()
                .filter(node -> !context.liveness().isMonitored(node))
                .sorted(Comparator.comparing((NodeId node) -> node.compareTo(context.self()) < 0)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
    }

    private boolean hasWrongClock(NodeId node) {
        return context.peers()
                .roundTripTo(node)
                .filter(measured -> Math.abs(measured.clockOffsetMillis()) > RoundTrip.MAX_CLOCK_OFFSET_MILLIS)
                .isPresent();
    }
}
