package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Deflate;
import io.arewealive.core.base.wire.WireWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the next write to the database. If nothing is added to the draft, the write only obtains the database's vote
 * for a term.
 */
final class LogDraft {
    /**
     * The maximum size of the tail, which holds the latest entries inside the head row. In Base64, a head with a tail
     * of this size still fits into a PostgreSQL page without compression.
     */
    private static final int MAX_TAIL_BYTES = 1_200;

    /**
     * The maximum tail size for writes without new entries, such as heartbeats and keep-alives. It keeps the head row
     * small for PostgreSQL. A row of up to a tenth of a page stays in its page when it is updated. A larger row may
     * move, and each move writes the whole row to the WAL.
     */
    private static final int MAX_IDLE_TAIL_BYTES = 340;

    /**
     * The maximum uncompressed size of the tail. It is limited because each instance decompresses the tail whenever it
     * reads the table.
     */
    private static final int MAX_TAIL_CONTENT = 32 << 10;

    /**
     * The largest batch of entries that is compressed into the tail. A larger batch goes into a block instead, so that
     * the thread that writes blocks does the compression.
     */
    private static final int MAX_COMPRESSED_BATCH = 4 << 10;

    /**
     * The number of preceding entries that serve as the compression dictionary. A new entry usually resembles one of
     * them.
     */
    private static final int RECENT_ENTRIES = 12;

    /**
     * The block numbers of a term start at the term shifted left by this many bits, so that they keep increasing even
     * if the head row is lost.
     */
    private static final int BLOCKS_PER_TERM_BITS = 10;

    private final Replica replica;
    private final LogHead head;
    private final long revision;
    private final boolean compresses;
    private final Map<LogBlock.Key, LogBlock> blocks = new LinkedHashMap<>();
    private long lastBlock;
    private StoredLog log;

    LogDraft(Replica replica, LogHead head) {
        this.replica = replica;
        this.head = head;
        revision = LogHead.newRevision(replica.random);
        lastBlock = Math.max(head.lastBlock(), replica.term() << BLOCKS_PER_TERM_BITS);
        log = head.log();
        // Keep the format of an existing log, so that a rollback to the version that created it stays possible.
        compresses =
                log.hasContent() ? log.isCompressed() : replica.database.use().mayCompress();
    }

    long lastIndex() {
        return log.lastIndex();
    }

    LogBlock.Key add(LogBlock block) {
        var key = new LogBlock.Key(++lastBlock, revision);
        blocks.put(key, block);
        return key;
    }

    /** Appends the next batch of this node's entries to the draft. */
    void append() {
        List<Entry> batch = replica.log.slice(lastIndex() + 1, replica.log.lastIndex(), replica.timing.maxBatchBytes());
        List<Entry> entries = new ArrayList<>(log.tail().entries());
        entries.addAll(batch);
        var tail = new LogBlock.Entries(
                log.tail().previous(), log.tail().prevIndex(), log.tail().prevTerm(), entries);
        long last = tail.lastIndex();
        long entryBytes = log.entryBytes();
        Optional<Bytes> compressed = compresses
                        && tail.bytes() <= Math.min(MAX_TAIL_CONTENT, log.tail().bytes() + MAX_COMPRESSED_BATCH)
                ? Optional.of(compressedWith(batch))
                : Optional.empty();
        if (compressed.map(bytes -> (long) bytes.length()).orElse(tail.bytes())
                > (batch.isEmpty() ? MAX_IDLE_TAIL_BYTES : MAX_TAIL_BYTES)) {
            compressed = compresses ? Optional.of(Bytes.EMPTY) : Optional.empty();
            entryBytes += tail.bytes();
            tail = new LogBlock.Entries(add(tail), last, tail.lastTerm(), List.of());
        }
        long commit = Math.max(log.commit(), Math.min(replica.commit(), last));
        log = new StoredLog(
                log.epoch(),
                log.snapshot(),
                tail,
                compressed,
                entryBytes,
                commit,
                replica.log.membershipAt(last).isOpen());
    }

    private Bytes compressedWith(List<Entry> batch) {
        Bytes stream = log.compressedTail().orElse(Bytes.EMPTY);
        List<Entry> earlier = log.tail().entries();
        return batch.isEmpty()
                ? stream
                : Deflate.append(
                        stream,
                        encode(earlier.subList(Math.max(0, earlier.size() - RECENT_ENTRIES), earlier.size())),
                        encode(batch));
    }

    private static Bytes encode(List<Entry> entries) {
        var out = new WireWriter();
        entries.forEach(entry -> RaftCodec.writeEntry(out, entry));
        return out.toBytes();
    }

    /** Removes the snapshot and all entries. The log then only records that it ends at the given committed index. */
    void clear(long index) {
        log = StoredLog.withoutContent(head.epoch(), index, replica.log.termAt(index), lastBlock + 1);
    }

    void use(StoredLog.Snapshot snapshot) {
        log = new StoredLog(
                log.epoch(),
                snapshot,
                log.tail(),
                log.compressedTail(),
                0,
                Math.max(log.commit(), snapshot.index()),
                log.isOpen());
    }

    LogWrite toWrite(long term) {
        var next =
                new LogHead(revision, head.clusterId(), head.epoch(), term, Optional.of(replica.self), lastBlock, log);
        return new LogWrite(head.revision(), next, blocks);
    }
}
