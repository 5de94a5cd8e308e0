package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The state of the database as a voter. It is one row, and each change is one conditional statement: a node that is lost in the middle of a
 * transaction would keep that row locked.
 *
 * @param revision random, because a counter would recur after a restore; 0 if there is no row
 * @param epoch the epoch of the term. The log has an earlier one until the first leader has replaced it
 * @param owner the node that has the vote of this term
 * @param lastBlock the highest number of a block
 */
public record LogHead(
        long revision, UUID clusterId, Epoch epoch, long term, Optional<NodeId> owner, long lastBlock, StoredLog log) {
    /** The column has 18 decimal digits. */
    private static final long MAX_REVISION = 1L << 59;

    /** Returns a revision for any row of the discovery table. */
    public static long newRevision(RandomGenerator random) {
        return random.nextLong(1, MAX_REVISION);
    }

    /** Returns the head of a database that has nothing of this epoch. */
    public static LogHead blank(long revision, UUID clusterId, Epoch epoch, long lastBlock) {
        return new LogHead(
                revision, clusterId, epoch, 0, Optional.empty(), lastBlock, StoredLog.withoutContent(epoch, 0, 0, 0));
    }

    /** Returns whether the log of the current epoch can be loaded. */
    public boolean holdsLog() {
        return log.hasContent() && log.epoch().equals(epoch);
    }
}
