package io.arewealive.status;

/** How the essential health checks of a node affect its traffic and its work. */
public enum Fitness {
    /** The node is known to be up. It can take over the leader tasks of an avoided node. */
    FIT,
    /**
     * An essential check is failing or has only just recovered, but the node stays in service, for example because
     * most instances have the same failure. Leader tasks are not moved to this node.
     */
    IMPAIRED,
    /** The node is not ready, leaves new job runs to other nodes, and hands over its leader tasks. */
    AVOIDED,
    /** The node has no health check or no current result, or it is starting, stopping or drained. */
    UNKNOWN;

    /** Returns whether the node should not be given leader tasks that run well elsewhere. */
    public boolean isReduced() {
        return this == IMPAIRED || this == AVOIDED;
    }
}
