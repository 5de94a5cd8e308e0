package io.arewealive.core.base.wire;

/**
 * The versions of the protocol between nodes, which includes messages, replicated commands and snapshots.
 *
 * <p>Nodes of different versions can form one cluster: each node reports in its heartbeats the highest version that it
 * supports, and no node uses a feature that another node does not support yet. A release that adds a message, a command
 * or a part of the snapshot increments {@link #VERSION} once, and the new feature requires that version. The status
 * that a node reports about itself can be extended at any time.
 */
public final class Protocol {

    /** The first version. It also stands for a version that is not known yet. */
    public static final int FIRST = 1;

    /**
     * The oldest version that can run in one cluster with this software. A peer that reports an older version is
     * refused. Data that an older version has stored remains readable.
     */
    public static final int OLDEST_SUPPORTED = 21;

    /** From this version on, a leader commits nothing without the database, if the database is in the quorum. */
    public static final int DATABASE_COMMITS = 22;

    /** From this version on, nodes exchange their health, release and tags. */
    public static final int DESCRIPTIONS = 22;

    /** The version of this software. */
    public static final int VERSION = 22;

    private Protocol() {}
}
