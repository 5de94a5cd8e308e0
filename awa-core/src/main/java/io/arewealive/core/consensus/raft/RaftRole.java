package io.arewealive.core.consensus.raft;

/** The current role of a node in the replicated log. */
public enum RaftRole {
    /** Pulls committed entries; does not vote. */
    OBSERVER,
    /** A voter that follows a leader, or waits for one. */
    FOLLOWER,
    /** Asks whether it could win an election, without changing any node's term. */
    PRE_CANDIDATE,
    /** Requests votes. */
    CANDIDATE,
    /** Determines the order of all commands. */
    LEADER,
    /** Sends nothing, because its disk failed or its log conflicts with another node's log. */
    HALTED
}
