package io.arewealive.core.consensus.machine;

import java.time.Duration;

/**
 * Tracks when a node of a large cluster has regained its quorum. The log is outdated then, until the leader has received the reports of this node and
 * its neighbours. Called from the node's loop only.
 */
final class QuorumReturn {
    /** For how long after the return the log counts as outdated. */
    private static final long REPAIR_NANOS = Duration.ofSeconds(1).toNanos();

    private final MachineContext context;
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
        this.lostNanos = context.now.nanos();
        this.repairedNanos = context.now.nanos();
        this.rejoinedNanos = context.now.nanos();
    }

    Change update(boolean hasQuorumNow) {
        long now = context.now.nanos();
        boolean hadQuorum = hasQuorum;
        hasQuorum = hasQuorumNow;
        if (hadQuorum) {
            lostNanos = now;
        }
        if (hadQuorum || !hasQuorumNow) {
            return Change.NONE;
        }
        repairedNanos = now + REPAIR_NANOS;
        if (now - lostNanos <= context.tuning.liveness().suspect().toNanos()) {
            return Change.ELECTED;
        }
        rejoinedNanos = repairedNanos;
        return Change.REJOINED;
    }

    /** Returns whether the quorum has just returned, so that the log may still lack recent losses. */
    boolean isRepairing() {
        return context.now.nanos() - repairedNanos < 0;
    }

    /** Returns whether it has just returned after more than an election, so that any state in the log may be outdated. */
    boolean isRejoining() {
        return context.now.nanos() - rejoinedNanos < 0;
    }
}
