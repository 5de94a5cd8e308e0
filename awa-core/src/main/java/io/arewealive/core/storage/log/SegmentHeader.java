package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.raft.HardState;
import java.util.Arrays;

/**
 * The first block of a segment. It repeats the final state of the older segments, so that they can be deleted.
 *
 * <p>All future formats must keep the magic number, version and checksum at the same positions.
 *
 * @param number the segment number, which increases by one from segment to segment
 * @param bytes the length of the file, which never changes
 * @param firstIndex the index of the next entry when the segment was created
 * @param hardState term and vote at that time
 * @param commit the commit index at that time
 */
record SegmentHeader(long number, int bytes, long firstIndex, HardState hardState, long commit) {

    static final int VERSION = 1;

    private static final long MAGIC = 0x4157412d4c4f470aL; // "AWA-LOG\n"

    byte[] encode() {
        WireWriter out =
                new WireWriter().i64(MAGIC).i32(VERSION).i64(number).i32(bytes).i64(firstIndex);
        LogRecord.writeHardState(out, hardState);
        out.i64(commit);
        byte[] block = Arrays.copyOf(out.toBytes().array(), SegmentBlock.BYTES);
        SegmentBlock.writeChecksum(block, 0, number, 0);
        return block;
    }

    /** Decodes and verifies the header of a file that is expected to contain the segment with this number. */
    static SegmentHeader decode(String file, long number, byte[] data) {
        if (data.length < SegmentBlock.BYTES) {
            throw new DamagedException(file, data.length, "the file ends within its header");
        }
        if (!SegmentBlock.isValid(data, 0, number, 0)) {
            throw new DamagedException(file, 0, "the checksum of the header does not match segment " + number);
        }
        WireReader in = new WireReader(Bytes.owning(data));
        if (in.i64() != MAGIC) {
            throw new DamagedException(file, 0, "it is not a log segment");
        }
        int version = in.i32();
        if (version > VERSION) {
            throw new NewerFormatException(file, version, VERSION);
        }
        try {
            return new SegmentHeader(in.i64(), in.i32(), in.i64(), LogRecord.readHardState(in), in.i64());
        } catch (WireException e) {
            throw new DamagedException(file, 0, "the header cannot be read: " + e.getMessage());
        }
    }
}
