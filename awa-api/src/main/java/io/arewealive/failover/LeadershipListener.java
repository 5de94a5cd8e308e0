package io.arewealive.failover;

/**
 * Receives the current state and every change of a leadership on this node. The listeners of a leadership are called
 * one at a time.
 */
@FunctionalInterface
public interface LeadershipListener {

    /**
     * Called when this node has gained or lost the leadership.
     *
     * <p>After a loss, no other node becomes the leader until this call has returned. That guarantee does not hold
     * after the {@linkplain Leadership#setStopTimeout stop timeout}, after the node has closed, or if the lease expires
     * because this node is partitioned or suspended. In a partition, the call has a tenth of {@code awa.lease}.
     *
     * @param isLeader whether this node is the leader
     * @param token the fencing token, which is greater than every previous leader's token; 0 if this node is not the
     *     leader
     */
    void changed(boolean isLeader, long token);
}
