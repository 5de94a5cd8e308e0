package io.arewealive.core.consensus.discovery;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Deflate;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.StoredLog;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Encodes the head and the blocks of the log in the database, as Base64 of the binary form and its CRC-32C.
 *
 * <p>The text of a compressed head is reversed, so that PostgreSQL writes less to its WAL. PostgreSQL omits the
 * unchanged end of an updated row from the WAL. It cannot omit an unchanged beginning of the text, because the text
 * follows the revision, which changes with every write. The binary form has its most frequently changed fields last, so
 * the reversal moves them to the beginning of the text and leaves the end unchanged.
 */
public final class LogCodec {
    /** The key of the head row. */
    public static final String HEAD = "log";

    private static final int ENTRIES = 1;
    private static final int SNAPSHOT_PART = 2;
    private static final int COMPRESSED_ENTRIES = 3;
    private static final int MAX_CONTENT = 64 << 20;

    /** The marker that precedes a compressed head. It is not valid Base64, so earlier versions reject the row. */
    private static final String COMPRESSED = "z";

    /** The size of the commit index and the flag that follow a compressed tail, in bytes. */
    private static final int AFTER_TAIL = Long.BYTES + 1;

    private LogCodec() {}

    public static DiscoveryRow rowOf(LogHead head) {
        var out = new WireWriter().uuid(head.clusterId());
        write(out, head.epoch())
                .i64(head.term())
                .optional(head.owner(), (each, node) -> each.uuid(node.value()))
                .i64(head.lastBlock());
        StoredLog log = head.log();
        write(out, log.epoch()).i64(log.snapshot().index()).i32(log.snapshot().bytes());
        write(out, log.snapshot().last()).i64(log.snapshot().firstNeeded());
        if (log.isCompressed()) {
            write(out, log.tail().previous())
                    .i64(log.tail().prevIndex())
                    .i64(log.tail().prevTerm())
                    .i64(log.entryBytes())
                    .raw(log.compressedTail().orElseThrow().array())
                    .i64(log.commit())
                    .bool(log.isOpen());
            return new DiscoveryRow(HEAD, head.revision(), DiscoveryRow.contentOf(COMPRESSED, reversed(seal(out))));
        }
        write(out, log.tail()).i64(log.entryBytes()).i64(log.commit()).bool(log.isOpen());
        return new DiscoveryRow(HEAD, head.revision(), DiscoveryRow.contentOf(seal(out)));
    }

    /**
     * Decodes the head row.
     *
     * @throws IllegalArgumentException if the row is damaged
     */
    public static LogHead headOf(DiscoveryRow row) {
        return row.decode(values -> {
            String first = values.next();
            boolean isCompressed = first.equals(COMPRESSED);
            return open(
                    isCompressed ? reversed(values.next()) : first,
                    in -> new LogHead(
                            row.revision(),
                            in.uuid(),
                            readEpoch(in),
                            in.i64(),
                            in.optional(each -> new NodeId(each.uuid())),
                            in.i64(),
                            readLog(in, isCompressed)));
        });
    }

    /**
     * Returns true if the rows of a cluster contain this log head, and the node that owns the head is the only
     * registered instance. This decides whether a {@linkplain io.arewealive.core.consensus.raft.LogWrite#checkOf check
     * without a write} succeeds.
     */
    public static boolean passesCheck(Collection<DiscoveryRow> rows, LogHead head) {
        return rows.contains(rowOf(head))
                && rows.stream()
                        .filter(InstanceEntry::isStoredIn)
                        .map(DiscoveryRow::key)
                        .toList()
                        .equals(head.owner().map(InstanceEntry::keyOf).stream().toList());
    }

    /**
     * Returns the block number below which blocks may be deleted. The result is lower than requested if the stored head
     * still needs older blocks. For example, a snapshot has replaced these blocks, but a database restore or failover
     * has since brought back the previous head.
     */
    public static long discardLimit(List<DiscoveryRow> rows, long requested) {
        return DiscoveryRow.find(rows, HEAD)
                .map(row -> Math.min(requested, headOf(row).log().snapshot().firstNeeded()))
                .orElse(requested);
    }

    public static String textOf(LogBlock block, boolean compresses) {
        var out = new WireWriter();
        if (block instanceof LogBlock.SnapshotPart part) {
            RaftCodec.writeMeta(write(out.u8(SNAPSHOT_PART), part.previous()), part.meta());
            return seal(out.i32(part.offset()).bytes(part.data()));
        }
        if (compresses) {
            Bytes content = write(new WireWriter(), (LogBlock.Entries) block).toBytes();
            return seal(out.u8(COMPRESSED_ENTRIES).bytes(Deflate.append(Bytes.EMPTY, Bytes.EMPTY, content)));
        }
        return seal(write(out.u8(ENTRIES), (LogBlock.Entries) block));
    }

    /**
     * Decodes a block.
     *
     * @throws IllegalArgumentException if the text is damaged
     */
    public static LogBlock blockOf(String text) {
        return open(text, LogCodec::readBlock);
    }

    private static LogBlock readBlock(WireReader in) {
        return switch (in.u8()) {
            case ENTRIES -> readEntries(in);
            case COMPRESSED_ENTRIES ->
                readEntries(new WireReader(Deflate.contentOf(in.bytes(MAX_CONTENT), MAX_CONTENT)));
            case SNAPSHOT_PART ->
                new LogBlock.SnapshotPart(
                        readKey(in), RaftCodec.readMeta(in), in.i32(), in.bytes(RaftCodec.MAX_PAYLOAD));
            default -> throw new WireException("it was written by a newer version of AWA");
        };
    }

    private static StoredLog readLog(WireReader in, boolean isCompressed) {
        Epoch epoch = readEpoch(in);
        var snapshot = new StoredLog.Snapshot(in.i64(), in.i32(), readKey(in), in.i64());
        if (!isCompressed) {
            return new StoredLog(epoch, snapshot, readEntries(in), Optional.empty(), in.i64(), in.i64(), in.bool());
        }
        LogBlock.Key previous = readKey(in);
        long prevIndex = in.i64();
        long prevTerm = in.i64();
        long entryBytes = in.i64();
        Bytes stream = in.raw(in.remaining() - AFTER_TAIL);
        var content = new WireReader(Deflate.contentOf(stream, MAX_CONTENT));
        List<Entry> entries = new ArrayList<>();
        while (content.remaining() > 0) {
            entries.add(RaftCodec.readEntry(content));
        }
        var tail = new LogBlock.Entries(previous, prevIndex, prevTerm, entries);
        return new StoredLog(epoch, snapshot, tail, Optional.of(stream), entryBytes, in.i64(), in.bool());
    }

    private static String reversed(String text) {
        return new StringBuilder(text).reverse().toString();
    }

    private static LogBlock.Entries readEntries(WireReader in) {
        return new LogBlock.Entries(
                readKey(in), in.i64(), in.i64(), in.list(RaftCodec.MAX_ENTRIES, RaftCodec::readEntry));
    }

    private static LogBlock.Key readKey(WireReader in) {
        return new LogBlock.Key(in.i64(), in.i64());
    }

    private static Epoch readEpoch(WireReader in) {
        return new Epoch(in.i64(), in.uuid());
    }

    private static WireWriter write(WireWriter out, LogBlock.Entries block) {
        return write(out, block.previous())
                .i64(block.prevIndex())
                .i64(block.prevTerm())
                .list(block.entries(), RaftCodec::writeEntry);
    }

    private static WireWriter write(WireWriter out, LogBlock.Key key) {
        return out.i64(key.number()).i64(key.revision());
    }

    private static WireWriter write(WireWriter out, Epoch epoch) {
        return out.i64(epoch.number()).uuid(epoch.origin());
    }

    private static String seal(WireWriter out) {
        out.i32(checksum(out.toBytes().array(), out.size()));
        return Base64.getEncoder().encodeToString(out.toBytes().array());
    }

    private static <T> T open(String text, Function<WireReader, T> reader) {
        byte[] bytes = Base64.getDecoder().decode(text);
        int length = bytes.length - Integer.BYTES;
        if (length < 0 || new WireReader(bytes, length, Integer.BYTES).i32() != checksum(bytes, length)) {
            throw new IllegalArgumentException("its checksum does not match");
        }
        try {
            return reader.apply(new WireReader(bytes, 0, length));
        } catch (WireException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static int checksum(byte[] bytes, int length) {
        var crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
