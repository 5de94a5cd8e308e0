package io.arewealive.core.consensus.raft;

/**
 * Defines which members form a quorum. Any two quorums of the same rule have a member in common. The rule is changed
 * through a joint membership.
 */
public enum QuorumRule {
    /** More than half of the voters. */
    MAJORITY,

    /** The database alone. Any node may become the leader. */
    DATABASE,

    /**
     * The database and any one voter, or all voters. A commit or an election always needs the database, so all voters
     * without the database only confirm reads and lease renewals.
     */
    WHEEL
}
