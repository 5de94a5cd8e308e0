package io.arewealive.core.consensus.machine.ring;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.state.NodeConditions.NodeCondition;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Tracks when a node of a large cluster has regained its quorum. The failure decisions in the log are then outdated
 * until the leader has received the reports of this node and its neighbors. Called from the node's loop only.
 */
final class QuorumReturn {
    /** How long the log counts as outdated after the quorum has returned. */
    private static final long REPAIR_NANOS = Duration.ofSeconds(1).toNanos();

    /**
     * After a partition, this node waits for the log to show the nodes from its own side as online again. This is how
     * long it waits for the next of these nodes. If none comes back online within this time, the remaining nodes are
     * considered unreachable.
     */
    private static final long MAX_GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    private final MachineContext context;

    /**
     * The nodes that were on this node's side of a partition and are still offline in the log. This node treats them as
     * online, and expects the log to record their return. It stops doing so when the log has recorded no return from
     * this side for a while.
     */
    private final Set<NodeId> awaited = new HashSet<>();

    /**
     * The nodes that were on the other side of a partition: this node had lost them, although they are online in the
     * log. If the log later marks all of them as lost, this node was on the side with the quorum.
     */
    private final Set<NodeId> otherSide = new HashSet<>();

    private long healedNanos;
    private long untilNanos;
    private boolean hasQuorum;
    private long lostNanos;
    private long repairedNanos;
    private long rejoinedNanos;

    /** The change of the quorum that an update has found. */
    enum Change {
        NONE,
        /** The quorum is back after no longer than an election takes. */
        ELECTED,
        /** The quorum is back after a longer time, as when a partition has healed. */
        REJOINED
    }

    QuorumReturn(MachineContext context) {
        this.context = context;
        this.lostNanos = context.nanos();
        this.repairedNanos = context.nanos();
        this.rejoinedNanos = context.nanos();
        this.healedNanos = context.nanos();
        this.untilNanos = context.nanos();
    }

    Change update(boolean hasQuorumNow) {
        long now = context.nanos();
        boolean hadQuorum = hasQuorum;
        hasQuorum = hasQuorumNow;
        if (hadQuorum) {
            lostNanos = now;
        }
        if (hadQuorum || !hasQuorumNow) {
            return Change.NONE;
        }
        repairedNanos = now + REPAIR_NANOS;
        if (now - lostNanos <= context.tuning().liveness().suspect().toNanos()) {
            return Change.ELECTED;
        }
        rejoinedNanos = repairedNanos;
        return Change.REJOINED;
    }

    /** Returns whether the quorum has just returned, so that the log may still lack recent losses. */
    boolean isRepairing() {
        return context.nanos() - repairedNanos < 0;
    }

    /**
     * Returns true if the quorum has just returned after a gap longer than an election, so that any node state in the
     * log may be outdated.
     */
    boolean isRejoining() {
        return context.nanos() - rejoinedNanos < 0;
    }

    /**
     * Updates the set of nodes that were on this node's side of a partition and are expected to come back online in the
     * log. Call before adopting the failure decisions.
     */
    void updateOwnSide() {
        long now = context.nanos();
        List<NodeId> lost = isRejoining() ? context.lostOnlyHere() : List.of();
        boolean isHealing = !lost.isEmpty();
        if (isHealing) {
            healedNanos = now;
        }
        otherSide.addAll(lost);
        otherSide.removeIf(node -> !context.isOnlineInLog(node));
        if (awaited.removeIf(node -> !isUnreachableInLog(node)) || isHealing) {
            untilNanos = now + MAX_GAP_NANOS;
        }
        if (otherSide.isEmpty() || now - untilNanos >= 0 || now - healedNanos >= MAX_WAIT_NANOS) {
            awaited.clear();
            otherSide.clear();
        } else if (isRejoining() || !context.isOnlineInLog(context.self())) {
            // Wait only for nodes whose loss was recorded in the log before this node returned. A loss that is recorded
            // later is a new failure.
            context.liveness().in(NodeState.ONLINE).stream()
                    .filter(this::isUnreachableInLog)
                    .forEach(awaited::add);
        }
    }

    private boolean isUnreachableInLog(NodeId node) {
        return context.state()
                .nodeCondition(node)
                .filter(NodeCondition::isUnreachable)
                .isPresent();
    }

    /**
     * Returns true if the failure decision for a node is probably outdated, because the node was on this node's side of
     * a partition.
     */
    boolean isAwaited(NodeId node) {
        return awaited.contains(node);
    }
}
