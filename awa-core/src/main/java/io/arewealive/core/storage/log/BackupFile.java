package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.UUID;

/**
 * A backup of the entire replicated state of a cluster. The file contains a header, the state in snapshot format, and a
 * CRC-32C of both.
 *
 * @param cluster the cluster name
 * @param clusterId the cluster id
 * @param index the index of the last log entry that the state includes
 * @param term the Raft term of the log at that time
 * @param time when the backup was created
 * @param version the version of the node table
 * @param revision the revision of the key-value store
 * @param software the AWA version that created the backup
 * @param state the replicated state in snapshot format
 */
public record BackupFile(
        String cluster,
        UUID clusterId,
        long index,
        long term,
        Instant time,
        long version,
        long revision,
        String software,
        Bytes state) {

    /** The size of the largest backup that AWA reads. */
    public static final long MAX_BYTES = 1L << 30;

    /** The combined size of the magic number, the format version and the checksum. No backup is smaller. */
    public static final int MIN_BYTES = Long.BYTES + 2 * Integer.BYTES;

    static final int FORMAT = 1;

    private static final long MAGIC = 0x4157412d42414b0aL; // "AWA-BAK\n"
    private static final int MAX_TEXT = 256;
    private static final int CHECK = Integer.BYTES;

    /** Returns the contents of the file. */
    public Bytes encode() {
        Bytes head = new WireWriter()
                .i64(MAGIC)
                .i32(FORMAT)
                .text(cluster)
                .uuid(clusterId)
                .i64(index)
                .i64(term)
                .i64(time.toEpochMilli())
                .i64(version)
                .i64(revision)
                .text(software)
                .toBytes();
        // Allocate the buffer once, because the state may be large.
        var file = ByteBuffer.allocate(head.length() + Integer.BYTES + state.length() + CHECK);
        file.put(head.array()).putInt(state.length()).put(state.array());
        file.putInt(SegmentBlock.checksum(0, 0, file.array(), 0, file.position()));
        return Bytes.owning(file.array());
    }

    /**
     * Checks the first {@link #MIN_BYTES} bytes of a file, so that the caller can reject a wrong file without reading
     * all of it.
     *
     * @throws BadBackupException if the file is not a backup, or was created by newer software
     */
    public static void checkBeginning(byte[] beginning) {
        readFormat(new WireReader(Bytes.owning(beginning)), beginning.length);
    }

    private static void readFormat(WireReader in, int length) {
        if (length < MIN_BYTES || in.i64() != MAGIC) {
            throw new BadBackupException("it is not an AWA backup");
        }
        int format = in.i32();
        if (format > FORMAT) {
            throw new BadBackupException(
                    "it has format " + format + ", but this version of AWA supports only formats up to " + FORMAT
                            + "; restore it with the version that created it, or a newer one");
        }
    }

    /**
     * Reads a backup and verifies it completely.
     *
     * @throws BadBackupException if the file is not a backup, was created by newer software, is truncated or damaged
     */
    public static BackupFile read(byte[] file) {
        var in = new WireReader(Bytes.owning(file));
        readFormat(in, file.length);
        int body = file.length - CHECK;
        int check = new WireReader(file, body, CHECK).i32();
        if (check != SegmentBlock.checksum(0, 0, file, 0, body)) {
            throw new BadBackupException("it is damaged or truncated: its checksum does not match its " + file.length
                    + " bytes; use another copy of it");
        }
        try {
            return new BackupFile(
                    in.text(MAX_TEXT),
                    in.uuid(),
                    in.i64(),
                    in.i64(),
                    Instant.ofEpochMilli(in.i64()),
                    in.i64(),
                    in.i64(),
                    in.text(MAX_TEXT),
                    in.bytes(Integer.MAX_VALUE));
        } catch (WireException e) {
            throw new BadBackupException("its contents cannot be read: " + e.getMessage());
        }
    }
}
