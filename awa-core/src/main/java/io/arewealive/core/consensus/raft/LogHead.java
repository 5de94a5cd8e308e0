package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * The head row, which holds the database's state as a voter. Each change is a single conditional statement, because a
 * node that failed in the middle of a transaction would keep the row locked.
 *
 * @param revision a random number that each write replaces, because a counter would repeat after a restore; 0 if there
 *     is no row
 * @param epoch the epoch of the term. The log has an earlier epoch until the first leader of this epoch has replaced
 *     the log
 * @param owner the node that has the database's vote in this term
 * @param lastBlock the highest block number
 */
public record LogHead(
        long revision, UUID clusterId, Epoch epoch, long term, Optional<NodeId> owner, long lastBlock, StoredLog log) {
    /** The exclusive upper bound of a revision. The database column has 18 decimal digits. */
    private static final long MAX_REVISION = 1L << 59;

    /** Returns a new random revision, which can be used for any row of the discovery table. */
    public static long newRevision(RandomGenerator random) {
        return random.nextLong(1, MAX_REVISION);
    }

    /** Returns the head of a database that has no term, vote or log in this epoch. */
    public static LogHead blank(long revision, UUID clusterId, Epoch epoch, long lastBlock) {
        return new LogHead(
                revision, clusterId, epoch, 0, Optional.empty(), lastBlock, StoredLog.withoutContent(epoch, 0, 0, 0));
    }

    /** Returns whether the log of the current epoch can be loaded. */
    public boolean holdsLog() {
        return log.hasContent() && log.epoch().equals(epoch);
    }
}
