package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.HardState;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.RaftEffect;

/**
 * Encodes the effects of the Raft machine as a batch of records, and rejects effects that are inconsistent with the
 * log.
 */
final class RecordBatch {

    private final WireWriter out = new WireWriter(1024);
    private final long snapshotIndex;
    private LogState state;

    /**
     * Starts a batch that follows a log in the given state. Entries up to {@code snapshotIndex} cannot be truncated.
     */
    RecordBatch(LogState state, long snapshotIndex) {
        this.state = state;
        this.snapshotIndex = snapshotIndex;
    }

    RecordBatch add(RaftEffect.Persist effect) {
        effect.hardState().ifPresent(this::vote);
        effect.truncateAfter().ifPresent(this::truncate);
        effect.entries().forEach(this::append);
        state = state.withCommit(effect.commit());
        return this;
    }

    /** Discards all entries. The next entry follows this index. */
    RecordBatch reset(long index) {
        new LogRecord.Reset(index).write(out);
        state = state.withLastIndex(index);
        return this;
    }

    boolean isEmpty() {
        return out.size() == 0;
    }

    /** Returns the state that the log will have once this batch is durable. */
    LogState state() {
        return state;
    }

    /**
     * Returns the encoded records, followed by a commit record if the commit index has advanced. The commit record
     * comes last because it may cover entries of this batch.
     */
    Bytes bytes(long writtenCommit) {
        if (state.commit() > writtenCommit) {
            new LogRecord.Commit(state.commit()).write(out);
        }
        return out.toBytes();
    }

    private void vote(HardState next) {
        if (!next.equals(state.hardState())) {
            new LogRecord.State(next).write(out);
            state = state.withHardState(next);
        }
    }

    private void truncate(long after) {
        if (after < snapshotIndex) {
            throw new IllegalArgumentException("entries after " + after
                    + " cannot be truncated: the snapshot contains all up to " + snapshotIndex);
        }
        if (after < state.lastIndex()) {
            new LogRecord.Truncate(after).write(out);
            state = state.withLastIndex(after);
        }
    }

    private void append(Entry entry) {
        if (entry.index() != state.lastIndex() + 1) {
            throw new IllegalArgumentException(
                    "entry " + entry.index() + " does not follow entry " + state.lastIndex());
        }
        int length = entry.payload().length();
        if (length > RaftCodec.MAX_PAYLOAD) {
            throw new IllegalArgumentException("entry " + entry.index() + " has " + length
                    + " bytes, but the maximum is " + RaftCodec.MAX_PAYLOAD);
        }
        new LogRecord.Append(entry).write(out);
        state = state.withLastIndex(entry.index());
    }
}
