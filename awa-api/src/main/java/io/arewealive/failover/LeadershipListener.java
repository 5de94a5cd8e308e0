package io.arewealive.failover;

/** Receives the current state and every change of a leadership on this node. The listeners of a leadership are called one at a time. */
@FunctionalInterface
public interface LeadershipListener {

    /**
     * Called when this node has gained or lost the leadership.
     *
     * <p>After a loss, no other node becomes the leader before this call has returned, unless it takes longer than a tenth of
     * {@code awa.lease}, or this process was suspended when the lease expired.
     *
     * @param isLeader whether this node is the leader
     * @param token the fencing token, greater than that of every previous leader; 0 if this node is not the leader
     */
    void changed(boolean isLeader, long token);
}
