package io.arewealive.core.failover.leadership;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.util.stream.DoubleStream;

/**
 * The median of the clocks of all online nodes, so that a single wrong clock does not start jobs. Of an even number of clocks the earlier
 * of the two middle ones counts, so that no job starts too early.
 */
public final class MajorityClock {

    /** Smaller differences are ignored. */
    private static final long TOLERANCE_MILLIS = 500;

    private MajorityClock() {}

    /** Returns the difference between that time and the clock of this node, in milliseconds. */
    public static long offsetMillis(ClusterStatus status) {
        double[] offsets = DoubleStream.concat(
                        DoubleStream.of(0),
                        status.nodes().stream()
                                .filter(node -> node.state() == NodeState.ONLINE
                                        && !node.id().equals(status.viewerId()))
                                .flatMapToDouble(node -> node.clockOffsetMillis().stream()))
                .sorted()
                .toArray();
        long middle = Math.round(offsets[(offsets.length - 1) / 2]);
        return Math.abs(middle) < TOLERANCE_MILLIS ? 0 : middle;
    }
}
