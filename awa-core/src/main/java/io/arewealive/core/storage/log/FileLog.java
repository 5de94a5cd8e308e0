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
 * The files of the replicated log on one node: segments of batches with checksums, and the newest snapshot.
 *
 * <p>A batch (entries, truncations, term and vote, from as many effects as the caller passes at once) is one write and one sync. After a
 * crash it is either complete or absent. Term and vote are part of the batches instead of having a file of their own: a vote then costs one
 * sync instead of three, a new term cannot be separated from its entries, and the same checksums detect a damaged vote. The header of each
 * segment repeats them, so that older segments can be deleted. {@link SegmentScan} describes how a torn end is distinguished from damage.
 *
 * <p>After a failed write or sync this object writes nothing more, because the content of the disk is then unknown. The next start
 * determines it, and rewrites the end of the log before it relies on it. A full disk does not cause this: the space is allocated when a
 * file is created, under a temporary name. As long as that fails ({@link LogStalledException}), nothing has changed and the same call can
 * be repeated.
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
     * Opens the log: reads the directory and completes what a crash interrupted. Closing the log closes the disk. Files with
     * {@link LocalizedNames} are renamed first, even if the log is then refused.
     *
     * @param nanos a clock that measures the duration of syncs
     * @throws DamagedException if the files do not contain what was written; nothing was changed
     * @throws NewerFormatException if newer software wrote them; nothing was changed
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

    /** Returns the state that was found when the log was opened. It is released with the first write, because it may be large. */
    public RecoveredState recovered() {
        if (recovered == null) {
            throw new IllegalStateException("the recovered state is available only until the first write");
        }
        return recovered;
    }

    /** Returns messages for the operator about the state in which the log was found; usually none. */
    public List<String> notes() {
        return notes;
    }

    /** Returns the statistics of the log. Can be called by any thread. */
    public LogStats status() {
        return status;
    }

    /** Executes one effect; durable when this returns. */
    public void persist(RaftEffect.Persist effect) {
        persist(List.of(effect));
    }

    /**
     * Executes these effects in order, with one sync for all; durable when this returns.
     *
     * <p>A commit index alone is only a hint: it is written with the next batch or by {@link #writeCommit}.
     *
     * @throws IllegalArgumentException if the effects do not fit the log; none of them was written
     * @throws LogStalledException if there is currently no space for them; none of them was written
     * @throws LogFailedException if the disk failed; what it contains is determined at the next start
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

    /** Returns whether there is a commit index that no batch has written yet. */
    public boolean hasUnwrittenCommit() {
        return failure == null && state.commit() > writtenCommit;
    }

    /** Writes a commit index that no batch included, so that a node that starts alone shows everything that it showed before. */
    public void writeCommit() {
        if (hasUnwrittenCommit()) {
            write(new RecordBatch(state, snapshotIndex()));
            status = createStats();
        }
    }

    /**
     * Stores a snapshot of the state machine, which replaces the previous one; durable when this returns.
     *
     * <p>A snapshot that is older than the stored one is ignored; one with the same index replaces it.
     *
     * @throws LogStalledException if there is currently no space for it; the previous one is then kept
     */
    public void saveSnapshot(SnapshotMeta meta, Bytes data) {
        requireUsable();
        if (meta.index() >= snapshotIndex()) {
            guarded("saving the snapshot of index " + meta.index(), () -> replaceSnapshot(meta, data));
        }
        status = createStats();
    }

    /** Stores a snapshot from another node; durable when this returns. If the log does not lead up to it, the log is discarded. */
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
     * Reads up to {@code maxBytes} of the snapshot's data; empty if another snapshot has replaced it.
     *
     * @throws DamagedException if the file does not contain what was written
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
     * Deletes the segments that contain only entries up to this index. Entries that the newest snapshot does not cover are never deleted.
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

    /** Runs an operation. If it fails, the log accepts no further writes, except after failures that leave its files intact. */
    private void guarded(String operation, DiskOperation work) {
        failure = disk.name() + ": " + operation + " did not complete";
        try {
            work.run();
            failure = null;
        } catch (DamagedException e) {
            failure = null; // only the data that was read is damaged
            throw e;
        } catch (AtomicFile.NotCreatedException e) {
            failure = null; // only the new file is affected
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
