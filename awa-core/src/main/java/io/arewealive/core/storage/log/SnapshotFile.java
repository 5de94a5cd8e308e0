package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.Membership;
import io.arewealive.core.consensus.raft.RaftCodec;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Locale;

/**
 * A snapshot file: a 4096-byte header followed by the data in pieces of 64 KiB. Each piece is preceded by its CRC-32C,
 * so that pieces can be read and verified separately.
 *
 * <p>The file is written under a temporary name, synced and then renamed. A file with its final name is therefore
 * either complete or damaged, never partially written.
 *
 * @param name the name of the file
 * @param meta the metadata of the snapshot
 * @param dataBytes the length of the data
 */
record SnapshotFile(String name, SnapshotMeta meta, long dataBytes) {

    static final int VERSION = 1;
    static final String PREFIX = "snapshot-";

    private static final String UNFINISHED = "snapshot.tmp";
    private static final long MAGIC = 0x4157412d534e500aL; // "AWA-SNP\n"
    private static final int HEADER_BYTES = 4096;
    private static final int HEADER_CHECKSUM_OFFSET = HEADER_BYTES - Integer.BYTES;
    private static final int PIECE_BYTES = 64 << 10;

    static String nameOf(long index) {
        return PREFIX + String.format(Locale.ROOT, "%020d", index);
    }

    /** Writes a snapshot file. Its contents and name are durable when this method returns. */
    static SnapshotFile write(Disk disk, SnapshotMeta meta, Bytes data) throws IOException {
        SnapshotFile snapshot = new SnapshotFile(nameOf(meta.index()), meta, data.length());
        AtomicFile.create(disk, UNFINISHED, snapshot.name, file -> snapshot.write(disk, file, data));
        return snapshot;
    }

    private void write(Disk disk, String file, Bytes data) throws IOException {
        byte[] header = header();
        disk.write(file, 0, header, 0, header.length);
        ByteBuffer check = ByteBuffer.allocate(Integer.BYTES);
        for (int piece = 0, from = 0; from < data.length(); piece++, from += PIECE_BYTES) {
            int length = Math.min(PIECE_BYTES, data.length() - from);
            check.putInt(0, SegmentBlock.checksum(meta.index(), piece, data.array(), from, length));
            disk.write(file, placeOf(piece), check.array(), 0, Integer.BYTES);
            disk.write(file, placeOf(piece) + Integer.BYTES, data.array(), from, length);
        }
    }

    /** Opens a file and verifies its header and length. */
    static SnapshotFile open(Disk disk, String name) throws IOException {
        String file = disk.name() + "/" + name;
        long size = disk.size(name);
        if (size < HEADER_BYTES) {
            throw new DamagedException(file, size, "the file ends within its header");
        }
        byte[] header = disk.read(name, 0, HEADER_BYTES);
        if (ByteBuffer.wrap(header).getInt(HEADER_CHECKSUM_OFFSET)
                != SegmentBlock.checksum(MAGIC, 0, header, 0, HEADER_CHECKSUM_OFFSET)) {
            throw new DamagedException(file, 0, "the checksum of the header does not match its contents");
        }
        SnapshotFile snapshot = decode(name, file, header);
        if (!name.equals(nameOf(snapshot.meta.index()))) {
            throw new DamagedException(file, 0, "it contains the snapshot of index " + snapshot.meta.index());
        }
        if (size != snapshot.fileBytes()) {
            throw new DamagedException(
                    file,
                    Math.min(size, snapshot.fileBytes()),
                    "it contains " + size + " bytes, but was created with " + snapshot.fileBytes());
        }
        return snapshot;
    }

    /** Reads and verifies up to {@code maxBytes} of the data from an offset. */
    Bytes read(Disk disk, long offset, int maxBytes) throws IOException {
        int length = (int) Math.max(0, Math.min(maxBytes, dataBytes - offset));
        byte[] result = new byte[length];
        for (int done = 0; done < length; ) {
            long piece = (offset + done) / PIECE_BYTES;
            int skip = (int) ((offset + done) % PIECE_BYTES);
            byte[] stored = readPiece(disk, piece);
            int count = Math.min(length - done, stored.length - Integer.BYTES - skip);
            System.arraycopy(stored, Integer.BYTES + skip, result, done, count);
            done += count;
        }
        return Bytes.owning(result);
    }

    private byte[] readPiece(Disk disk, long piece) throws IOException {
        int length = (int) Math.min(PIECE_BYTES, dataBytes - piece * PIECE_BYTES);
        byte[] stored = disk.read(name, placeOf(piece), Integer.BYTES + length);
        if (ByteBuffer.wrap(stored).getInt(0)
                != SegmentBlock.checksum(meta.index(), piece, stored, Integer.BYTES, length)) {
            throw new DamagedException(
                    disk.name() + "/" + name, placeOf(piece), "the checksum of this piece does not match its contents");
        }
        return stored;
    }

    long fileBytes() {
        long pieces = (dataBytes + PIECE_BYTES - 1) / PIECE_BYTES;
        return HEADER_BYTES + dataBytes + pieces * Integer.BYTES;
    }

    private static long placeOf(long piece) {
        return HEADER_BYTES + piece * (PIECE_BYTES + Integer.BYTES);
    }

    private byte[] header() {
        WireWriter out = new WireWriter()
                .i64(MAGIC)
                .i32(VERSION)
                .i64(dataBytes)
                .i64(meta.index())
                .i64(meta.term());
        RaftCodec.writeMembership(out, meta.membership());
        if (out.size() > HEADER_CHECKSUM_OFFSET) {
            throw new IllegalArgumentException(
                    "a membership of " + out.size() + " bytes does not fit into the header of a snapshot");
        }
        byte[] header = Arrays.copyOf(out.toBytes().array(), HEADER_BYTES);
        sealHeader(header);
        return header;
    }

    static void sealHeader(byte[] file) {
        ByteBuffer.wrap(file)
                .putInt(HEADER_CHECKSUM_OFFSET, SegmentBlock.checksum(MAGIC, 0, file, 0, HEADER_CHECKSUM_OFFSET));
    }

    private static SnapshotFile decode(String name, String file, byte[] header) {
        WireReader in = new WireReader(Bytes.owning(header));
        if (in.i64() != MAGIC) {
            throw new DamagedException(file, 0, "it is not a snapshot");
        }
        int version = in.i32();
        if (version > VERSION) {
            throw new NewerFormatException(file, version, VERSION);
        }
        try {
            long dataBytes = in.i64();
            long index = in.i64();
            long term = in.i64();
            Membership membership = RaftCodec.readMembership(in);
            return new SnapshotFile(name, new SnapshotMeta(index, term, membership), dataBytes);
        } catch (WireException e) {
            throw new DamagedException(file, 0, "the header cannot be read: " + e.getMessage());
        }
    }
}
