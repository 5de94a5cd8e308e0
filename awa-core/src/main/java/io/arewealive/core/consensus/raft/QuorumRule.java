package io.arewealive.core.consensus.raft;

/** Which voters form a quorum. Any two quorums of one rule have a member in common, and a joint change leads from one rule to another. */
public enum QuorumRule {
    /** More than half of the voters. */
    MAJORITY,

    /** The database alone. Any node may become the leader. */
    DATABASE,

    /** The database and any one voter, or all voters. */
    WHEEL
}
