package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.Optional;

/**
 * Describes the log in the database: a snapshot and the entries after it.
 *
 * @param tail the latest entries, so that most writes need no block
 * @param compressedTail the same entries as they are stored, if this log is compressed
 * @param entryBytes the size of the blocks of entries since the snapshot was stored
 * @param isOpen see {@link Membership#isOpen}, at the end of this log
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
     * Describes the snapshot.
     *
     * @param last its last block
     * @param firstNeeded blocks with lower numbers can be deleted
     */
    public record Snapshot(long index, int bytes, LogBlock.Key last, long firstNeeded) {}

    /** Returns a log without content that ends at this entry, and so gives no vote to a node that lacks it. */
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

    /** Returns whether this log is more up to date than one that ends there. */
    public boolean isAfter(Epoch otherEpoch, long index, long term) {
        if (index > 0 && !epoch.equals(otherEpoch)) {
            return lastIndex() > 0 && epoch.isAfter(otherEpoch);
        }
        return lastTerm() > term || (lastTerm() == term && lastIndex() > index);
    }
}
