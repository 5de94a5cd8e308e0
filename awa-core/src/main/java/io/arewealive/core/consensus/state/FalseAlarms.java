package io.arewealive.core.consensus.state;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/**
 * Detects a series of false alarms in the failure decisions, in which different nodes keep becoming unreachable and
 * returning. A single unstable node or a single partition is not such a series, even if the partition follows another
 * outage. All times are log timestamps. This class is not part of the replicated state.
 */
final class FalseAlarms {
    private static final long WINDOW_MILLIS = Duration.ofSeconds(30).toMillis();
    private static final int MIN_NODES = 3;
    private static final int MAX_OUTAGES = 64;

    /** The latest short outages, ordered by end time. */
    private final Deque<Outage> outages = new ArrayDeque<>();

    private OptionalLong latestMillis = OptionalLong.empty();

    /**
     * A short period in which a node was unreachable.
     *
     * @param followsReturn whether the outage began soon after another node had returned. Such an outage cannot be part
     *     of the same partition, because in a partition all nodes become unreachable before any of them returns
     */
    private record Outage(NodeId node, long endMillis, boolean followsReturn) {}

    /** Records that an unreachable node has returned. */
    void returned(NodeId node, long beginMillis, long endMillis) {
        if (endMillis - beginMillis > WINDOW_MILLIS) {
            return;
        }
        boolean followsReturn = outages.stream()
                .anyMatch(other -> !other.node().equals(node) && isSoonAfter(beginMillis, other.endMillis()));
        if (outages.size() == MAX_OUTAGES) {
            outages.removeFirst();
        }
        outages.addLast(new Outage(node, endMillis, followsReturn));
        List<Outage> recent = outages.stream()
                .filter(each -> each.followsReturn() && isSoonAfter(endMillis, each.endMillis()))
                .toList();
        boolean isAnotherWave = recent.stream().anyMatch(each -> each.endMillis() <= beginMillis);
        if (isAnotherWave && recent.stream().map(Outage::node).distinct().count() >= MIN_NODES) {
            latestMillis = OptionalLong.of(endMillis);
        }
    }

    private static boolean isSoonAfter(long millis, long earlierMillis) {
        return millis >= earlierMillis && millis - earlierMillis <= WINDOW_MILLIS;
    }

    /** Returns when the latest false alarm of a series ended; empty if there has been no series. */
    OptionalLong latestMillis() {
        return latestMillis;
    }
}
