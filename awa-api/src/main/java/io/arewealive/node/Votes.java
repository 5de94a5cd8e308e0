package io.arewealive.node;

/**
 * Whether a node may become a voter of the replicated log, and who decided that. An operator's decision overrides the
 * node's decision.
 */
public enum Votes {
    /** The leader may make it a voter when one is needed. */
    AUTO,
    /** Observer only, by its own configuration. */
    NEVER,
    /** An operator added it as a voter; it takes precedence over nodes with {@link #AUTO}. */
    ADDED,
    /** An operator removed it as a voter; observer only. */
    REMOVED;

    /** Returns whether the node may become a voter. */
    public boolean mayVote() {
        return this == AUTO || this == ADDED;
    }

    /** Returns whether an operator made the decision. */
    public boolean isOperators() {
        return this == ADDED || this == REMOVED;
    }
}
