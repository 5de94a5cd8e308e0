package io.arewealive.node;

/** How long a node stays in the node table. */
public enum Lifetime {
    /** The node stays in the table until an operator deletes it. This is the default for the launcher. */
    PERMANENT,
    /**
     * The node is removed when it leaves, or ten minutes after it was lost. With database discovery, a lost node is
     * removed sooner, as soon as the discovery table shows that it is gone. This is the default for an embedded node.
     */
    EPHEMERAL
}
