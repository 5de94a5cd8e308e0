package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Optional;

/**
 * A leadership transfer in progress. The leader accepts no new proposals; once the target has the whole log, it is told
 * to campaign.
 */
final class LeadershipTransfer {

    private Optional<NodeId> target = Optional.empty();
    private long deadline = TimingNanos.NEVER;
    private boolean isRequested;

    boolean isUnderWay() {
        return target.isPresent();
    }

    long deadline() {
        return deadline;
    }

    void begin(NodeId to, long until) {
        target = Optional.of(to);
        deadline = until;
        isRequested = false;
    }

    /** Returns the target, if it has not been told to campaign yet. */
    Optional<NodeId> pendingTarget() {
        return isRequested ? Optional.empty() : target;
    }

    void request() {
        isRequested = true;
    }

    /** Cancels the transfer after its timeout, so that this leader continues. */
    void cancel() {
        target = Optional.empty();
        deadline = TimingNanos.NEVER;
    }
}
