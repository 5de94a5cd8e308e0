package io.arewealive.core.storage.log;

import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import java.util.ArrayList;
import java.util.List;

/** The state that results from applying the records of the log in order. */
final class LogReplay {

    private final List<Entry> entries = new ArrayList<>();
    private HardState hardState;
    private long commit;
    private long base;

    /** Starts from the state in the header of the oldest remaining segment. */
    LogReplay(SegmentHeader first) {
        hardState = first.hardState();
        commit = first.commit();
        base = first.firstIndex() - 1;
    }

    /** Applies the records of a segment. */
    void play(String file, SegmentScan segment) {
        SegmentHeader header = segment.header();
        if (header.firstIndex() != lastIndex() + 1 || !header.hardState().equals(hardState)) {
            throw new DamagedException(
                    file,
                    0,
                    "it begins at index " + header.firstIndex() + " with " + header.hardState()
                            + ", but the previous segments end at index " + lastIndex() + " with " + hardState);
        }
        for (LogRecord record : segment.records()) {
            apply(file, record);
        }
    }

    private void apply(String file, LogRecord record) {
        if (record instanceof LogRecord.Append append) {
            if (append.entry().index() != lastIndex() + 1) {
                throw new DamagedException(
                        file, 0, "entry " + append.entry().index() + " follows entry " + lastIndex());
            }
            entries.add(append.entry());
        } else if (record instanceof LogRecord.State state) {
            hardState = state.hardState();
        } else if (record instanceof LogRecord.Commit known) {
            commit = Math.max(commit, known.index());
        } else if (record instanceof LogRecord.Truncate truncate) {
            truncate(truncate.after());
        } else if (record instanceof LogRecord.Reset reset) {
            entries.clear();
            base = reset.index();
        } else if (!(record instanceof LogRecord.Seal)) {
            throw new AssertionError("unhandled " + record);
        }
    }

    private void truncate(long after) {
        if (after < base) {
            entries.clear();
            base = after;
        } else if (after < lastIndex()) {
            entries.subList((int) (after - base), entries.size()).clear();
        }
    }

    HardState hardState() {
        return hardState;
    }

    long commit() {
        return commit;
    }

    /** Returns the index before the first known entry. */
    long base() {
        return base;
    }

    long lastIndex() {
        return base + entries.size();
    }

    /** Returns the entry at this index, which must be greater than {@link #base()} and at most {@link #lastIndex()}. */
    Entry entry(long index) {
        return entries.get((int) (index - base - 1));
    }

    List<Entry> entriesAfter(long index) {
        return index >= lastIndex() ? List.of() : List.copyOf(entries.subList((int) (index - base), entries.size()));
    }
}
