package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.Optional;

/**
 * Describes the log in the database: a snapshot and the entries after it.
 *
 * @param tail the latest entries, which are stored in the head row so that most writes need no block
 * @param compressedTail the same entries in their stored form, if this log is compressed
 * @param entryBytes the total size of the entry blocks written since the snapshot was stored
 * @param isOpen whether the membership at the end of this log is {@linkplain Membership#isOpen open}
 */
public record StoredLog(
        Epoch epoch,
        Snapshot snapshot,
        LogBlock.Entries tail,
        Optional<Bytes> compressedTail,
        long entryBytes,
        long commit,
        boolean isOpen) {
    /**
     * Describes the snapshot in the database.
     *
     * @param last the key of the snapshot's last block
     * @param firstNeeded the lowest block number still in use; blocks with lower numbers can be deleted
     */
    public record Snapshot(long index, int bytes, LogBlock.Key last, long firstNeeded) {}

    /**
     * Returns a log without a snapshot or entries that still ends at the given index and term, so that the database
     * does not vote for a node that lacks that entry.
     */
    static StoredLog withoutContent(Epoch epoch, long index, long term, long firstNeeded) {
        return new StoredLog(
                epoch,
                new Snapshot(0, 0, LogBlock.Key.NONE, firstNeeded),
                LogBlock.Entries.after(index, term),
                Optional.empty(),
                0,
                index,
                false);
    }

    public boolean isCompressed() {
        return compressedTail.isPresent();
    }

    public boolean hasContent() {
        return snapshot.index() > 0;
    }

    public long lastIndex() {
        return tail.lastIndex();
    }

    public long lastTerm() {
        return tail.lastTerm();
    }

    /** Returns true if this log is more up to date than a log with the given epoch, last index and last term. */
    public boolean isAfter(Epoch otherEpoch, long index, long term) {
        if (index > 0 && !epoch.equals(otherEpoch)) {
            return lastIndex() > 0 && epoch.isAfter(otherEpoch);
        }
        return lastTerm() > term || (lastTerm() == term && lastIndex() > index);
    }
}
