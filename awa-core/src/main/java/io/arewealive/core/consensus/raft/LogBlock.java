package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.List;

/** An immutable part of the log in the database. Each block names its predecessor, so that one that was never linked is never read. */
public sealed interface LogBlock {
    Key previous();

    /**
     * The name of a block.
     *
     * @param number greater than that of all blocks that were linked before
     * @param revision that of the write, which separates the blocks of two nodes that write at once
     */
    record Key(long number, long revision) {
        /** The predecessor of a first block. */
        public static final Key NONE = new Key(0, 0);
    }

    /** The entries that follow the one with this index and term. */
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

    /** The bytes of a snapshot from an offset. */
    record SnapshotPart(Key previous, SnapshotMeta meta, int offset, Bytes data) implements LogBlock {}
}
