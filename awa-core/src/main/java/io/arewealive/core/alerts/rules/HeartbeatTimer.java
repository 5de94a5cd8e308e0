package io.arewealive.core.alerts.rules;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.Optional;

/** Decides when this node sends a heartbeat to one receiver. Not thread-safe. */
public final class HeartbeatTimer {

    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();
    private static final long RETRY_NANOS = Duration.ofSeconds(10).toNanos();

    private long dueNanos;
    private boolean isSending;
    private Optional<String> failure = Optional.empty();

    public HeartbeatTimer(long nowNanos) {
        this.dueNanos = nowNanos;
    }

    /**
     * Returns true if a heartbeat should be sent now. The caller must then report the outcome.
     *
     * @param isSender whether the cluster has a quorum and this node is the responsible sender
     */
    public boolean begins(boolean isSender, long nowNanos) {
        if (!isSender) {
            failure = Optional.empty();
        }
        if (!isSender || isSending || nowNanos - dueNanos < 0) {
            return false;
        }
        isSending = true;
        dueNanos = nowNanos + INTERVAL_NANOS;
        return true;
    }

    public void completed(SendResult result, long nowNanos) {
        isSending = false;
        failure = result.failure();
        if (!result.isDelivered()) {
            dueNanos = nowNanos + Math.max(RETRY_NANOS, result.retryAfter().toNanos());
        }
    }

    public Optional<String> failure() {
        return failure;
    }

    /**
     * Returns true if a node could stop sending heartbeats without reporting a problem, because the node is in
     * maintenance or cannot follow the log.
     */
    public static boolean mayFailSilently(NodeStatus node, ClusterStatus status) {
        return node.maintenance().isPresent()
                || status.problems().stream()
                        .filter(problem -> problem.subject().equals(node.name()))
                        .anyMatch(problem -> problem.code() == ProblemCode.NODE_BEHIND
                                || problem.code() == ProblemCode.LOG_NOT_WRITABLE);
    }
}
