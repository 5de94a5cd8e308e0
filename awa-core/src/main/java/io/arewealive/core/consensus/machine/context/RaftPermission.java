package io.arewealive.core.consensus.machine.context;

/**
 * How a node may take part in Raft, according to the discovery table. A node without a discovery table always has
 * {@link #ALL}.
 */
public enum RaftPermission {
    ALL,

    /**
     * The node may only follow. It has not registered since startup, so it does not know whether its epoch is current.
     */
    FOLLOW,

    /**
     * The node takes no part in Raft, because another epoch or cluster has replaced the node's own, or may do so soon.
     */
    NONE
}
