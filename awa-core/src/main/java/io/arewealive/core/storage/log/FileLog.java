package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Stores one node's copy of the replicated log: segment files that contain checksummed batches, and the newest
 * snapshot.
 *
 * <p>A batch holds the entries, truncations, term and vote of all effects that the caller passes at once, and takes one
 * write and one sync. After a crash, a batch is either complete or absent. {@link SegmentScan} describes how a torn
 * tail is distinguished from damage.
 *
 * <p>The term and vote are stored in the batches instead of in a separate file. A vote therefore costs one sync instead
 * of three, a new term cannot be separated from its entries, and the same checksums detect a damaged vote. Each segment
 * header repeats the term and vote, so that older segments can be deleted.
 *
 * <p>After a failed write or sync, this object refuses further writes, because the content of the disk is unknown. The
 * next startup reads the actual content, and rewrites the tail of the log before relying on it. A full disk does not
 * cause such a failure, because each file's space is allocated when the file is created under a temporary name. If that
 * allocation fails ({@link LogStalledException}), nothing has changed and the same call can be repeated.
 *
 * <p>All methods except {@link #status()} must be called by one thread.
 */
public final class FileLog implements AutoCloseable {

    private final Disk disk;
    private final Segments segments;
    private final List<String> notes;
    private @Nullable RecoveredState recovered;
    private Optional<SnapshotFile> snapshot;
    private LogState state;
    private long snapshotMillis;
    private long writtenCommit;
    private @Nullable String failure;
    private volatile LogStats status;

    private FileLog(Disk disk, Segments segments, LogRecovery recovery) {
        this.disk = disk;
        this.segments = segments;
        this.notes = List.copyOf(recovery.notes());
        this.recovered = recovery.recovered();
        this.snapshot = recovery.snapshot();
        this.writtenCommit = recovery.recovered().commit();
        this.state = new LogState(recovery.lastIndex(), recovery.recovered().hardState(), writtenCommit);
        this.status = createStats();
    }

    /**
     * Opens the log: reads the directory and completes any operation that a crash interrupted. Closing the log also
     * closes the disk. Files with {@link LocalizedNames} are renamed first, even if the log is then rejected.
     *
     * @param nanos a clock that measures the duration of syncs
     * @throws DamagedException if the files are corrupt or incomplete; their content is unchanged
     * @throws NewerFormatException if newer software wrote the files; their content is unchanged
     * @throws IOException if the directory cannot be read or written
     */
    public static FileLog open(Disk disk, LogOptions options, LongSupplier nanos) throws IOException {
        LocalizedNames.migrate(disk);
        LogRecovery recovery = LogRecovery.of(disk);
        Segments segments = new Segments(disk, options, nanos, recovery.segments(), recovery.end());
        FileLog log = new FileLog(disk, segments, recovery);
        for (LogRecovery.Repair repair : recovery.repairs()) {
            log.repair(repair);
        }
        segments.begin();
        if (log.snapshot.isPresent()) {
            log.snapshotMillis = disk.modifiedMillis(log.snapshot.get().name());
        }
        log.status = log.createStats();
        return log;
    }

    /**
     * Returns the state that was recovered when the log was opened. The state may be large, so it is available only
     * until the first write.
     */
    public RecoveredState recovered() {
        if (recovered == null) {
            throw new IllegalStateException("the recovered state is available only until the first write");
        }
        return recovered;
    }

    /**
     * Returns messages for the operator about anything unusual that was found when the log was opened; usually empty.
     */
    public List<String> notes() {
        return notes;
    }

    /** Returns the statistics of the log. Can be called by any thread. */
    public LogStats status() {
        return status;
    }

    /** Persists one effect, which is durable when this method returns. */
    public void persist(RaftEffect.Persist effect) {
        persist(List.of(effect));
    }

    /**
     * Persists the effects in order with a single sync. They are durable when this method returns.
     *
     * <p>A commit index on its own is only a hint and causes no write. It is written with the next batch or by
     * {@link #writeCommit}.
     *
     * @throws IllegalArgumentException if the effects are inconsistent with the log; no effect was written
     * @throws LogStalledException if there is currently no disk space; no effect was written
     * @throws LogFailedException if the disk failed; the next startup determines what was written
     */
    public void persist(List<RaftEffect.Persist> effects) {
        requireUsable();
        RecordBatch batch = new RecordBatch(state, snapshotIndex());
        effects.forEach(batch::add);
        if (batch.isEmpty()) {
            state = batch.state();
        } else {
            write(batch);
        }
        status = createStats();
    }

    /** Returns true if the commit index has advanced since it was last written. */
    public boolean hasUnwrittenCommit() {
        return failure == null && state.commit() > writtenCommit;
    }

    /**
     * Writes the commit index if no batch has included it yet. If the node then restarts without its peers, it can
     * still show all the state that it showed before the restart.
     */
    public void writeCommit() {
        if (hasUnwrittenCommit()) {
            write(new RecordBatch(state, snapshotIndex()));
            status = createStats();
        }
    }

    /**
     * Stores a snapshot of the state machine, replacing the previous snapshot. The new snapshot is durable when this
     * method returns.
     *
     * <p>A snapshot with a lower index than the stored snapshot is ignored. A snapshot with the same index replaces the
     * stored snapshot.
     *
     * @throws LogStalledException if there is currently no disk space; the previous snapshot is kept
     */
    public void saveSnapshot(SnapshotMeta meta, Bytes data) {
        requireUsable();
        if (meta.index() >= snapshotIndex()) {
            guarded("saving the snapshot of index " + meta.index(), () -> replaceSnapshot(meta, data));
        }
        status = createStats();
    }

    /**
     * Durably stores a snapshot that was received from another node. The log is discarded if it ends before the
     * snapshot's index, or if the effect requests that.
     */
    public void installSnapshot(RaftEffect.PersistSnapshot effect) {
        saveSnapshot(effect.meta(), effect.data());
        long index = effect.meta().index();
        if (index < snapshotIndex()) {
            return;
        }
        if (effect.dropWholeLog() || state.lastIndex() < index) {
            write(new RecordBatch(state, index).reset(index));
        }
        state = state.withCommit(index);
        status = createStats();
    }

    /** Returns the metadata of the newest snapshot, if there is one. */
    public Optional<SnapshotMeta> snapshot() {
        return snapshot.map(SnapshotFile::meta);
    }

    /**
     * Reads up to {@code maxBytes} of a snapshot's data; empty if another snapshot has replaced the requested snapshot.
     *
     * @throws DamagedException if the file is corrupt
     */
    public Optional<SnapshotChunk> readSnapshot(SnapshotMeta meta, long offset, int maxBytes) {
        SnapshotFile file = snapshot.orElse(null);
        if (file == null || !file.meta().equals(meta)) {
            return Optional.empty();
        }
        requireUsable();
        Bytes[] data = {Bytes.EMPTY};
        guarded("reading " + file.name(), () -> data[0] = file.read(disk, offset, maxBytes));
        return Optional.of(new SnapshotChunk(file.dataBytes(), data[0]));
    }

    /**
     * Deletes the segments that contain only entries up to this index. Entries that the newest snapshot does not cover
     * are never deleted.
     */
    public void trim(long throughIndex) {
        requireUsable();
        long through = Math.min(throughIndex, snapshotIndex());
        guarded("trimming the log", () -> segments.deleteThrough(through));
        status = createStats();
    }

    /** Closes all files. Idempotent. Everything that was acknowledged is already durable. */
    @Override
    public void close() throws IOException {
        if (failure == null) {
            failure = disk.name() + ": the log is closed";
        }
        disk.close();
    }

    private void requireUsable() {
        if (failure != null) {
            throw new LogFailedException(failure, null);
        }
    }

    private long snapshotIndex() {
        return snapshot.map(file -> file.meta().index()).orElse(0L);
    }

    private void write(RecordBatch batch) {
        recovered = null;
        guarded("writing the log", () -> segments.append(batch.bytes(writtenCommit), state));
        state = batch.state();
        writtenCommit = state.commit();
    }

    private void replaceSnapshot(SnapshotMeta meta, Bytes data) throws IOException {
        recovered = null;
        Optional<SnapshotFile> older = snapshot;
        snapshot = Optional.of(SnapshotFile.write(disk, meta, data));
        snapshotMillis = disk.modifiedMillis(snapshot.get().name());
        if (older.isPresent() && older.get().meta().index() < meta.index()) {
            disk.delete(older.get().name());
            disk.forceDirectory();
        }
    }

    private void repair(LogRecovery.Repair repair) throws IOException {
        if (repair instanceof LogRecovery.Repair.Rewrite rewrite) {
            segments.put(rewrite.segment(), rewrite.contents().array());
        } else if (repair instanceof LogRecovery.Repair.Reset reset) {
            RecordBatch batch = new RecordBatch(state, reset.index()).reset(reset.index());
            segments.append(batch.bytes(batch.state().commit()), state);
            state = batch.state();
        } else if (repair instanceof LogRecovery.Repair.Delete delete) {
            disk.delete(delete.file());
        } else {
            throw new AssertionError("unhandled " + repair);
        }
    }

    /** An operation on the disk. */
    private interface DiskOperation {
        void run() throws IOException;
    }

    /**
     * Runs a disk operation. After a failure, the log accepts no further writes, unless the failure is known to have
     * left the log's files intact.
     */
    private void guarded(String operation, DiskOperation work) {
        failure = disk.name() + ": " + operation + " did not complete";
        try {
            work.run();
            failure = null;
        } catch (DamagedException e) {
            failure = null; // keep accepting writes, because only the data that was read is damaged
            throw e;
        } catch (AtomicFile.NotCreatedException e) {
            failure = null; // keep accepting writes, because the existing files are unchanged
            throw new LogStalledException(disk.name() + ": " + operation + " waits: " + e.getMessage(), e);
        } catch (IOException e) {
            failure = disk.name() + ": " + operation + " failed: " + e
                    + ". Nothing more is written until this node is restarted; check the disk first.";
            throw new LogFailedException(failure, e);
        } finally {
            if (failure != null) {
                status = createStats();
            }
        }
    }

    private LogStats createStats() {
        return new LogStats(
                segments.bytes() + snapshot.map(SnapshotFile::fileBytes).orElse(0L),
                segments.count(),
                state.lastIndex(),
                snapshotIndex(),
                snapshotMillis,
                snapshot.map(SnapshotFile::fileBytes).orElse(0L),
                segments.syncs(),
                segments.lastSyncNanos(),
                Optional.ofNullable(failure));
    }
}
