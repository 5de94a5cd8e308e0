package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Tracks the nodes that were cut off from the quorum together with this one. After the partition the log has them offline, until the leader has
 * reached each of them. This node keeps showing them as online for as long as they keep returning. Called from the node's loop only.
 */
final class OwnSideReturn {
    /** If no node has returned for this long, the remaining ones are really unreachable. */
    private static final long MAX_GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    private final MachineContext context;
    private final QuorumReturn quorumReturn;

    /** The nodes that the log has offline, although they were online on this side. */
    private final Set<NodeId> awaited = new HashSet<>();

    private long healedNanos;
    private long untilNanos;

    OwnSideReturn(MachineContext context, QuorumReturn quorumReturn) {
        this.context = context;
        this.quorumReturn = quorumReturn;
        this.healedNanos = context.now.nanos();
        this.untilNanos = context.now.nanos();
    }

    /** Call before the failure decisions are taken over. */
    void update() {
        long now = context.now.nanos();
        boolean isHealing = quorumReturn.isRejoining() && hasSeenPartition();
        if (isHealing) {
            healedNanos = now;
        }
        if (awaited.removeIf(node -> !isUnreachableInLog(node)) || isHealing) {
            untilNanos = now + MAX_GAP_NANOS;
        }
        if (now - untilNanos >= 0 || now - healedNanos >= MAX_WAIT_NANOS) {
            awaited.clear();
        } else if (quorumReturn.isRejoining() || !context.isOnlineInLog(context.self())) {
            // Losses that are recorded after the return of this node are news.
            context.liveness.in(NodeState.ONLINE).stream()
                    .filter(this::isUnreachableInLog)
                    .forEach(awaited::add);
        }
    }

    /** A node that was merely paused knows nothing about the others. */
    private boolean hasSeenPartition() {
        return context.liveness.in(NodeState.OFFLINE).stream().anyMatch(context::isOnlineInLog);
    }

    private boolean isUnreachableInLog(NodeId node) {
        return context.state
                .nodeCondition(node)
                .filter(NodeCondition::isUnreachable)
                .isPresent();
    }

    /** Returns whether the failure decision on a node is probably outdated. */
    boolean isAwaited(NodeId node) {
        return awaited.contains(node);
    }
}
