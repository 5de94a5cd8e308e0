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
 * Tracks when a node of a large cluster has regained its quorum. The log is outdated then, until the leader has received the reports of this node and
 * its neighbours. Called from the node's loop only.
 */
final class QuorumReturn {
    /** For how long after the return the log counts as outdated. */
    private static final long REPAIR_NANOS = Duration.ofSeconds(1).toNanos();

    /** If no node of this side has returned for this long, the remaining ones are really unreachable. */
    private static final long MAX_GAP_NANOS = Duration.ofSeconds(5).toNanos();

    private static final long MAX_WAIT_NANOS = Duration.ofSeconds(30).toNanos();

    private final MachineContext context;

    /** The nodes that were cut off together with this one, and that the log still has offline. They count as online while they keep returning. */
    private final Set<NodeId> awaited = new HashSet<>();

    /** The nodes that this one had lost while the log has them online. If the log loses them all, this node was on the side of the quorum. */
    private final Set<NodeId> otherSide = new HashSet<>();

    private long healedNanos;
    private long untilNanos;
    private boolean hasQuorum;
    private long lostNanos;
    private long repairedNanos;
    private long rejoinedNanos;

    /** What an update has found. */
    enum Change {
        NONE,
        /** The quorum is back after no more than an election takes. */
        ELECTED,
        /** The quorum is back after a longer time, as at the end of a partition. */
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

    /** Returns whether it has just returned after more than an election, so that any state in the log may be outdated. */
    boolean isRejoining() {
        return context.nanos() - rejoinedNanos < 0;
    }

    /** Call before the failure decisions are taken over. */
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
            // Losses that are recorded after the return of this node are news.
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

    /** Returns whether the failure decision on a node is probably outdated. */
    boolean isAwaited(NodeId node) {
        return awaited.contains(node);
    }
}
