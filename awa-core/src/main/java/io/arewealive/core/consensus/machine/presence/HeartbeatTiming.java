package io.arewealive.core.consensus.machine.presence;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.StepClock;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import java.time.Duration;

/**
 * Determines how often this node sends heartbeats, and how much longer than usual other nodes may be silent.
 *
 * <p>Heartbeats are most of the work of an idle node. The observers of a large cluster, on which no election depends,
 * therefore send them half as often. Called from the node's loop only.
 */
final class HeartbeatTiming {
    private static final long MAX_CATCH_UP_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_ALLOWANCE_SUSPECTS = 8;
    private static final int ALLOWANCE_PER_PAUSE = 6;

    private final MachineContext context;

    HeartbeatTiming(MachineContext context) {
        this.context = context;
    }

    /** Returns the interval between the heartbeats of this node. */
    long intervalNanos() {
        return isObserverOfLargeCluster(context.self()) && context.member().isCaughtUp()
                ? 2 * beatNanos()
                : beatNanos();
    }

    /** Returns how much longer than {@code suspect} a node may be silent, given the facts that it has just sent. */
    long allowanceNanos(NodeId node, NodeFacts facts) {
        if (!isObserverOfLargeCluster(node)) {
            return 0;
        }
        // The observer sends its heartbeats half as often, so it is silent for one more heartbeat interval. Extend its
        // timeout by only three quarters of that interval. With the default profile, a hung observer can then still be
        // reported to all nodes within a second. A whole interval would leave too little time for that.
        long forInterval = beatNanos() * 3 / 4;
        return context.raft().quorum() ? Math.max(forInterval, forPauses(facts)) : forInterval;
    }

    /**
     * Returns the extra silence allowed for a node that is starting or has recently paused, to avoid a false alarm that
     * costs every node an event. A JVM that loads its classes and replays the log on a busy host is silent for seconds,
     * and a JVM that has just paused is likely to pause again.
     */
    private long forPauses(NodeFacts facts) {
        long most =
                MAX_ALLOWANCE_SUSPECTS * context.tuning().liveness().suspect().toNanos();
        long uptimeNanos = facts.uptimeMillis() * 1_000_000;
        if (uptimeNanos < (facts.synced() ? StepClock.STARTUP_NANOS : MAX_CATCH_UP_NANOS)) {
            return most;
        }
        long pauseNanos = facts.pausedMillis() * 1_000_000;
        return pauseNanos > beatNanos() / 2 ? Math.min(most, ALLOWANCE_PER_PAUSE * Math.min(most, pauseNanos)) : 0;
    }

    private boolean isObserverOfLargeCluster(NodeId node) {
        return context.topology().isLargeCluster()
                && !context.raft().membership().isVoter(node);
    }

    private long beatNanos() {
        return context.tuning().liveness().beat().toNanos();
    }
}
