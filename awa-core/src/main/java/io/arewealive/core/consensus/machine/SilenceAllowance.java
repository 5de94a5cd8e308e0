package io.arewealive.core.consensus.machine;

import io.arewealive.core.consensus.step.LivenessTiming;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import java.time.Duration;

/**
 * Determines how much longer than usual an observer of a large cluster may be silent, because a false alarm costs all nodes an event. A JVM that loads
 * its classes and replays the log on a busy host is silent for seconds, and one that has just paused is likely to pause again.
 */
final class SilenceAllowance {
    private static final long MAX_CATCH_UP_NANOS = Duration.ofMinutes(1).toNanos();
    private static final int MAX_SUSPECTS = 8;
    private static final int TIMES_PAUSE = 6;

    private SilenceAllowance() {}

    /** Returns the allowance for a node that has just sent these facts. */
    static long nanos(MachineContext context, NodeId node, NodeFacts facts) {
        if (!context.isLargeCluster
                || !context.raft.quorum()
                || context.raft.membership().isVoter(node)) {
            return 0;
        }
        LivenessTiming timing = context.tuning.liveness();
        long most = MAX_SUSPECTS * timing.suspect().toNanos();
        long uptimeNanos = facts.uptimeMillis() * 1_000_000;
        if (uptimeNanos < (facts.synced() ? MachineContext.STARTUP_NANOS : MAX_CATCH_UP_NANOS)) {
            return most;
        }
        long pauseNanos = facts.pausedMillis() * 1_000_000;
        boolean isNotable = pauseNanos > timing.beat().toNanos() / 2;
        return isNotable ? Math.min(most, TIMES_PAUSE * Math.min(most, pauseNanos)) : 0;
    }
}
