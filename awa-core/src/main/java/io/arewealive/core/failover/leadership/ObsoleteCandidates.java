package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Deletes the candidate records of nodes that are not in the node table, because a crashed node cannot withdraw its
 * candidacies. Only the Raft leader does this. A node that returns with the same id writes its records again. Not
 * thread-safe.
 */
public final class ObsoleteCandidates {

    /** The maximum number of deletions in one write, which keeps the log entry small. */
    static final int MAX_PER_WRITE = 500;

    /**
     * The minimum time between searches, each of which reads all candidates. The deletion is not urgent, because
     * readers ignore obsolete records.
     */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private final ControllerContext context;
    private long dueNanos;

    public ObsoleteCandidates(ControllerContext context) {
        this.context = context;
        this.dueNanos = context.nanos().getAsLong();
    }

    /** Returns whether this node is responsible for the deletion, and there are candidates. Thread-safe. */
    public boolean isResponsible() {
        NodeSnapshot node = context.snapshot().get();
        ClusterStatus status = node.status();
        return node.joined()
                && status.quorum()
                && status.leader().equals(Optional.of(status.viewer()))
                && context.records().snapshot().hasAny(LeadershipRecords.CANDIDATES);
    }

    /**
     * Submits the next batch of deletions. A failed write needs no handling, because the next search finds the same
     * records.
     */
    public void deleteIfDue() {
        long nanos = context.nanos().getAsLong();
        if (nanos - dueNanos < 0 || !isResponsible()) {
            return;
        }
        // Read the records first, so that the node table is at least as recent as the records.
        RecordSnapshot records = context.records().snapshot();
        List<KvWrite> deletions = deletions(records, context.snapshot().get().status());
        dueNanos = nanos + INTERVAL.toNanos();
        if (!deletions.isEmpty()) {
            context.write(new KvWrite.All(deletions), TIMEOUT, outcome -> {});
        }
    }

    static List<KvWrite> deletions(RecordSnapshot records, ClusterStatus status) {
        Set<NodeId> nodes = status.nodes().stream().map(NodeStatus::id).collect(Collectors.toSet());
        return records.all(LeadershipRecords.CANDIDATES).entrySet().stream()
                .filter(each -> each.getValue()
                        .record()
                        .filter(candidate -> !nodes.contains(candidate.node()))
                        .isPresent())
                .limit(MAX_PER_WRITE)
                .map(each ->
                        LeadershipRecords.CANDIDATES.deleteAt(each.getValue().revision(), each.getKey()))
                .toList();
    }
}
