package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import java.time.Duration;
import java.util.Optional;

/**
 * Uploads a snapshot to the database, one part per write. The database's previous content stays valid until the last
 * part is written.
 */
final class SnapshotUpload {
    private static final long ENCODING_TIMEOUT_NANOS = Duration.ofSeconds(30).toNanos();

    private final Replica replica;
    private final long firstBlock;

    /**
     * The lowest index that the snapshot may have. It must cover the entries in earlier blocks, because those blocks
     * are deleted after the upload.
     */
    private final long minIndex;

    /**
     * The index that the database's new log must reach, because the log that it replaces may hold committed entries up
     * to this index.
     */
    private final long lastIndex;

    private Optional<SnapshotMeta> meta = Optional.empty();
    private long requestedAt;
    private Optional<Bytes> data = Optional.empty();
    private int offset;
    private LogBlock.Key last = LogBlock.Key.NONE;

    SnapshotUpload(Replica replica, LogHead head, long minIndex) {
        this.replica = replica;
        this.firstBlock = head.lastBlock() + 1;
        this.minIndex = minIndex;
        this.lastIndex = replica.log.lastIndex();
    }

    /** Returns the index after which this node must keep its entries. */
    long index() {
        return meta.map(SnapshotMeta::index).orElse(Long.MAX_VALUE);
    }

    /** Requests an encoded snapshot of the state as soon as enough entries have been applied. */
    void prepare() {
        boolean isWanted = meta.isEmpty() || (data.isEmpty() && replica.now - requestedAt > ENCODING_TIMEOUT_NANOS);
        long index = replica.applied();
        if (isWanted && index >= minIndex && !replica.isInstalling()) {
            meta = Optional.of(new SnapshotMeta(index, replica.log.termAt(index), replica.log.membershipAt(index)));
            requestedAt = replica.now;
            replica.out.add(new RaftEffect.EncodeSnapshot(meta.get()));
        }
    }

    void encoded(RaftInput.SnapshotEncoded encoded) {
        if (data.isEmpty() && meta.equals(Optional.of(encoded.meta()))) {
            data = Optional.of(encoded.data());
        }
    }

    boolean isReady() {
        return data.isPresent();
    }

    /**
     * Adds the next part of the snapshot to the draft. Returns true if the upload is complete and the draft uses this
     * snapshot.
     *
     * @param keepsEntries whether the entries in the database match this node's log, and so can be kept
     */
    boolean addTo(LogDraft draft, boolean keepsEntries) {
        Bytes whole = data.orElseThrow();
        int length = Math.min(whole.length() - offset, replica.timing.maxBatchBytes());
        if (length > 0) {
            last = draft.add(new LogBlock.SnapshotPart(last, meta.orElseThrow(), offset, whole.slice(offset, length)));
            offset += length;
        }
        if (offset < whole.length() || (keepsEntries && draft.lastIndex() < index())) {
            return false;
        }
        if (!keepsEntries) {
            draft.clear(index());
            do {
                draft.append();
            } while (draft.lastIndex() < lastIndex);
        }
        draft.use(new StoredLog.Snapshot(index(), whole.length(), last, firstBlock));
        return true;
    }
}
