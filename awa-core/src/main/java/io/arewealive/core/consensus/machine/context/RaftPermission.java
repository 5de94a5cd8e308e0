package io.arewealive.core.consensus.machine.context;

/** What a node may do in its replicated log, according to the discovery table. Nodes that use none may do everything. */
public enum RaftPermission {
    ALL,

    /** The node has not registered since its start, so it does not know whether its epoch is the current one. */
    FOLLOW,

    /** Another epoch or cluster has replaced that of this node, or may do so soon. */
    NONE
}
