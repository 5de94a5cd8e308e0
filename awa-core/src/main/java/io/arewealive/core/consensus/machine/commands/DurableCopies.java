package io.arewealive.core.consensus.machine.commands;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Counts the disks that hold an applied entry, so that clients know what the loss of a disk would cost. If the cluster
 * has a single voter, the disk of an observer holds the second copy: replies wait for it while an observer is online
 * and keeps up. Called from the node's loop only.
 */
final class DurableCopies {

    /** The maximum time that a reply waits for the second copy. */
    static final long TIMEOUT_NANOS = Duration.ofSeconds(2).toNanos();

    private static final int REQUIRED_COPIES = 2;

    private final MachineContext context;
    /**
     * Observers that did not confirm an entry in time, each with the index it must reach before replies wait for it
     * again.
     */
    private final Map<NodeId, Long> slowObservers = new HashMap<>();

    DurableCopies(MachineContext context) {
        this.context = context;
    }

    int count(long index) {
        Membership membership = context.raft().membership();
        if (context.isLeader()) {
            return 1 + (int) context.raft().countCopies(index, context.self());
        }
        boolean isOnlyVoter = membership.voters().equals(Set.of(context.self())) && !membership.isJoint();
        int majority =
                Math.max(majority(membership.voters()), membership.isJoint() ? majority(membership.outgoing()) : 0);
        return isOnlyVoter ? 1 : Math.max(REQUIRED_COPIES, membership.usesDatabase() ? 0 : majority);
    }

    /**
     * Returns true if the reply for an entry should wait: only this leader has the entry on disk, and an observer can
     * be expected to store it too.
     */
    boolean isAwaited(long index) {
        return context.isLeader() && count(index) < REQUIRED_COPIES && isCopyExpected();
    }

    /**
     * Marks the observers that did not confirm an entry in time as slow. Replies do not wait for them again until they
     * have that entry.
     */
    void timedOut(long index) {
        for (NodeId node : context.liveness().in(NodeState.ONLINE)) {
            if (context.raft().position(node).orElse(index) < index) {
                slowObservers.merge(node, index, Math::max);
            }
        }
    }

    private boolean isCopyExpected() {

        slowObservers
                .entrySet()
                .removeIf(each -> context.raft().position(each.getKey()).orElse(0) >= each.getValue());
        return context.liveness().in(NodeState.ONLINE).stream()
                .anyMatch(node -> context.raft().position(node).isPresent() && !slowObservers.containsKey(node));
    }

    private static int majority(Set<NodeId> voters) {
        return voters.size() / 2 + 1;
    }
}
