package io.arewealive.core.storage.pool;

/** What is at stake if this node has no database connection for a while. */
public enum Dependence {
    /** Nothing is at stake: there is no work, or the quorum does not need this node's connection. */
    NONE,
    /** Work is registered and may start at any time. */
    WORK,
    /** Leases are currently held. */
    LEASES
}
