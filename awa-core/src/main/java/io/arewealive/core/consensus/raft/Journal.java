package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tracks which part of this node's state is on disk and which part still has to be written. All changes of a step are
 * written with one {@code Persist}. An index counts as durable only if its write was confirmed and the entry has not
 * been removed since.
 */
final class Journal {

    /** A write that has not been confirmed. */
    private static final class PendingWrite {
        private final long sequence;
        private long lastIndex;

        private PendingWrite(long sequence, long lastIndex) {
            this.sequence = sequence;
            this.lastIndex = lastIndex;
        }
    }

    private final EntryLog log;
    private final RaftOutbox out;
    private final ArrayDeque<PendingWrite> pendingWrites = new ArrayDeque<>();

    private long sequence;
    private long lastDone;
    private Optional<HardState> hardState = Optional.empty();
    private long hardStateSequence;
    private OptionalLong truncateAfter = OptionalLong.empty();
    private long submittedIndex;
    private long durable;
    private long commitHint;

    Journal(EntryLog log, RaftOutbox out, long commitHint) {
        this.log = log;
        this.out = out;
        this.commitHint = commitHint;
        submittedIndex = log.lastIndex();
        durable = log.lastIndex();
    }

    /** Records a change of term or vote. */
    void hardState(HardState changed) {
        hardState = Optional.of(changed);
    }

    /** Returns whether the current term and vote are on disk. */
    boolean isHardStateDurable() {
        return hardState.isEmpty() && lastDone >= hardStateSequence;
    }

    /** Returns the index up to which the log is on disk. */
    long durable() {
        return durable;
    }

    /** Returns whether no write is pending. */
    boolean isIdle() {
        return pendingWrites.isEmpty();
    }

    /** Records that entries after this index were removed from the log in memory. */
    void truncatedAfter(long index) {
        limitDurable(index);
        if (submittedIndex > index) {
            submittedIndex = index;
            truncateAfter = OptionalLong.of(Math.min(index, truncateAfter.orElse(index)));
        }
    }

    /** Writes all changes since the last call. */
    void flush(long commit) {
        if (hardState.isEmpty() && truncateAfter.isEmpty() && submittedIndex == log.lastIndex()) {
            return;
        }
        List<Entry> entries = log.slice(submittedIndex + 1, log.lastIndex(), Integer.MAX_VALUE);
        while (true) {
            write(commit, entries);
            if (submittedIndex == log.lastIndex()) {
                return;
            }
            entries = log.slice(submittedIndex + 1, log.lastIndex(), Integer.MAX_VALUE);
        }
    }

    /** Writes only the commit index, if it is higher than the one on disk and no write is pending. */
    void flushCommit(long commit) {
        if (isIdle() && Math.min(commit, durable) > commitHint) {
            write(commit, List.of());
        }
    }

    /** Writes all changes and the commit index even if writes are pending, because this node is about to stop. */
    void flushFinally(long commit) {
        flush(commit);
        long written = Math.min(
                commit,
                submittedIndex); // writes are executed in order, so these entries are durable before the commit index
        if (written > commitHint) {
            commitHint = written;
            write(commit, List.of());
        }
    }

    /** Writes a received snapshot after all previous changes. Returns the sequence number of the write. */
    long snapshot(SnapshotMeta meta, Bytes data, boolean dropWholeLog, long commit) {
        flush(commit);
        if (dropWholeLog) {
            limitDurable(commit);
            submittedIndex = meta.index();
        }
        out.add(new RaftEffect.PersistSnapshot(++sequence, meta, data, dropWholeLog));
        pendingWrites.add(new PendingWrite(sequence, meta.index()));
        return sequence;
    }

    /** Handles the confirmation that all writes up to this one are on disk. */
    void persisted(long upTo) {
        while (!pendingWrites.isEmpty() && pendingWrites.getFirst().sequence <= upTo) {
            PendingWrite write = pendingWrites.removeFirst();
            lastDone = write.sequence;
            durable = Math.max(durable, write.lastIndex);
        }
    }

    /** Returns whether this write is on disk. */
    boolean isDone(long write) {
        return lastDone >= write;
    }

    private void write(long commit, List<Entry> entries) {
        if (!entries.isEmpty()) {
            submittedIndex = entries.get(entries.size() - 1).index();
        }
        sequence++;
        if (hardState.isPresent()) {
            hardStateSequence = sequence;
        }
        commitHint = Math.max(commitHint, Math.min(commit, durable));
        out.add(new RaftEffect.Persist(sequence, hardState, truncateAfter, entries, commitHint));
        pendingWrites.add(new PendingWrite(sequence, submittedIndex));
        hardState = Optional.empty();
        truncateAfter = OptionalLong.empty();
    }

    private void limitDurable(long index) {
        durable = Math.min(durable, index);
        for (PendingWrite write : pendingWrites) {
            write.lastIndex = Math.min(write.lastIndex, index);
        }
    }
}
