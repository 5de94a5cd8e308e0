package io.arewealive.core.packages.records;

import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeStatus;
import java.time.Duration;

/** The time after startup in which packages wait for the nodes that this node has not heard from yet. */
public final class FirstContact {

    static final Duration TIMEOUT = Duration.ofSeconds(10);

    private FirstContact() {}

    /**
     * Returns true if the node's state only comes from the log, and this node has just started. After a restart of the
     * whole cluster, such a node is probably starting too.
     */
    public static boolean isAwaited(ClusterStatus status, NodeStatus node) {
        return node.lastSeen().isEmpty()
                && node.reportedBy().isEmpty()
                && status.nodes().stream()
                        .filter(each -> each.id().equals(status.viewerId()))
                        .anyMatch(self -> self.uptimeSeconds().orElse(Long.MAX_VALUE) < TIMEOUT.toSeconds());
    }
}
