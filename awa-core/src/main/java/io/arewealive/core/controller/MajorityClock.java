package io.arewealive.core.controller;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Instant;
import java.util.Arrays;

/**
 * Computes the cluster time, which is the median of the clocks of this node and the online nodes that it monitors. The
 * median prevents a single wrong clock from starting jobs. With an even number of clocks, the earlier of the two middle
 * clocks is used, so that no job starts too early.
 */
public final class MajorityClock {

    /** An offset below this value is treated as zero. */
    private static final long TOLERANCE_MILLIS = 500;

    private MajorityClock() {}

    /** Returns the cluster time minus this node's clock, in milliseconds. */
    public static long offsetMillis(ClusterStatus status) {
        return offsetMillis(status, 0);
    }

    /**
     * Returns the current cluster time. The result is correct even if this node's clock has been set since the snapshot
     * was taken.
     */
    public static Instant timeAt(NodeSnapshot snapshot, long nanos, Instant wall) {
        Instant expected = snapshot.status().takenAt().plusNanos(nanos - snapshot.publishedNanos());
        return wall.plusMillis(offsetMillis(snapshot.status(), wall.toEpochMilli() - expected.toEpochMilli()));
    }

    private static long offsetMillis(ClusterStatus status, long ownJumpMillis) {
        double[] offsets = new double[status.nodes().size() + 1];
        int count = 1; // this node, with an offset of 0
        for (NodeStatus node : status.nodes()) {
            if (node.state() == NodeState.ONLINE
                    && !node.id().equals(status.viewerId())
                    && node.reportedBy().isEmpty()
                    && node.clockOffsetMillis().isPresent()) {
                offsets[count++] = node.clockOffsetMillis().getAsDouble() - ownJumpMillis;
            }
        }
        Arrays.sort(offsets, 0, count);
        long middle = Math.round(offsets[(count - 1) / 2]);
        return Math.abs(middle) < TOLERANCE_MILLIS ? 0 : middle;
    }
}
