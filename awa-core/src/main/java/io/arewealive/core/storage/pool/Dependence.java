package io.arewealive.core.storage.pool;

/** What would be lost if this node had no connection to the database for a while. */
public enum Dependence {
    /** Nothing: there is no work, or the quorum does not need this node's connection. */
    NONE,
    /** Work that is registered, and may begin at any time. */
    WORK,
    /** Leases that are held now. */
    LEASES
}
