package io.arewealive.core.storage.pool;

/** What is at stake if this node has no database connection for a while. */
public enum Dependence {
    /** Nothing is at stake: there is no work, or the quorum does not need this node's connection. */
    NONE,
    /** This node has a job or is a candidate for a leadership, so work may start at any time. */
    WORK,
    /** Leases are currently held. */
    LEASES
}
