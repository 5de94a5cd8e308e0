package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Optional;

/**
 * Stores the Paxos promise that this node makes while a cluster is bootstrapped from an address list. The file contains
 * a CRC-32C followed by the promise, and is written under a temporary name, synced and renamed. The file is not needed
 * once the node belongs to a cluster.
 */
final class PromiseFile {

    static final String NAME = "vow";

    private static final String UNFINISHED = "vow.tmp";
    private static final int MAX_BYTES = 4096;
    private static final int CHECK_BYTES = 4;

    private PromiseFile() {}

    static Optional<Bytes> read(Disk disk) throws IOException {
        if (!disk.list().contains(NAME)) {
            return Optional.empty();
        }
        String file = disk.name() + "/" + NAME;
        try {
            long size = disk.size(NAME);
            if (size < CHECK_BYTES || size > MAX_BYTES) {
                throw new DamagedException(file, 0, "it has " + size + " bytes");
            }
            byte[] all = disk.read(NAME, 0, (int) size);
            byte[] body = Arrays.copyOfRange(all, CHECK_BYTES, all.length);
            if (ByteBuffer.wrap(all).getInt() != SegmentBlock.checksum(0, 0, body, 0, body.length)) {
                throw new DamagedException(file, 0, "its checksum does not match its contents");
            }
            return Optional.of(Bytes.owning(body));
        } finally {
            disk.release(NAME);
        }
    }

    /** Writes the file, which is durable when this method returns. */
    static void write(Disk disk, Bytes promise) throws IOException {
        if (disk.list().contains(UNFINISHED)) {
            disk.delete(UNFINISHED);
        }
        byte[] body = promise.array();
        byte[] all = ByteBuffer.allocate(CHECK_BYTES + body.length)
                .putInt(SegmentBlock.checksum(0, 0, body, 0, body.length))
                .put(body)
                .array();
        disk.create(UNFINISHED);
        disk.write(UNFINISHED, 0, all, 0, all.length);
        disk.sync(UNFINISHED);
        disk.rename(UNFINISHED, NAME);
        disk.forceDirectory();
    }
}
