package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.List;

/**
 * An immutable part of the log that is stored in the database. Each block refers to its predecessor, so a block that
 * was never linked into the chain is never read.
 */
public sealed interface LogBlock {
    Key previous();

    /**
     * The key of a block.
     *
     * @param number greater than the numbers of all blocks that were linked before
     * @param revision the revision of the write that created the block; it keeps the blocks of two concurrent writers
     *     apart
     */
    record Key(long number, long revision) {
        /** The key that the first block of a chain has as its predecessor. */
        public static final Key NONE = new Key(0, 0);
    }

    /** A block with the entries that follow the entry at {@code prevIndex} and {@code prevTerm}. */
    record Entries(Key previous, long prevIndex, long prevTerm, List<Entry> entries) implements LogBlock {
        /** Copies the list. */
        public Entries {
            entries = List.copyOf(entries);
        }

        static Entries after(long index, long term) {
            return new Entries(Key.NONE, index, term, List.of());
        }

        long lastIndex() {
            return prevIndex + entries.size();
        }

        long lastTerm() {
            return entries.isEmpty()
                    ? prevTerm
                    : entries.get(entries.size() - 1).term();
        }

        long bytes() {
            long bytes = 0;
            for (Entry entry : entries) {
                bytes += entry.payload().length() + RaftCodec.ENTRY_OVERHEAD;
            }
            return bytes;
        }
    }

    /** A block with the bytes of a snapshot, starting at {@code offset}. */
    record SnapshotPart(Key previous, SnapshotMeta meta, int offset, Bytes data) implements LogBlock {}
}
