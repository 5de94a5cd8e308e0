package io.arewealive.core.storage.log;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.zip.CRC32C;

/**
 * Encodes and checks the 512-byte blocks that make up a segment. Disks write a block of this size completely or not at
 * all.
 *
 * <p>Batches do not share blocks. Each block contains:
 * <ol>
 *   <li>four bytes with the remaining length of the batch, including this block's data; the top bit marks the first
 *       block of a batch
 *   <li>504 bytes of data
 *   <li>a CRC-32C of the segment number, the block number and the preceding bytes of the block
 * </ol>
 *
 * <p>A block that was never written is all zeros.
 */
final class SegmentBlock {

    static final int BYTES = 512;
    static final int DATA = BYTES - 2 * Integer.BYTES;

    private static final int CHECKSUM_OFFSET = BYTES - Integer.BYTES;
    private static final int FIRST = 0x8000_0000;

    private SegmentBlock() {}

    /** The state of a single block. */
    enum Kind {
        BLANK,
        FIRST,
        FURTHER,
        UNSOUND
    }

    /** Returns how many blocks a batch of this many bytes fills. */
    static int blockCount(int bytes) {
        return (bytes + DATA - 1) / DATA;
    }

    /** Encodes a batch as blocks, which are to be written to the segment starting at block number {@code start}. */
    static byte[] encode(long segment, int start, byte[] batch, int length) {
        byte[] blocks = new byte[blockCount(length) * BYTES];
        ByteBuffer out = ByteBuffer.wrap(blocks);
        for (int at = 0, done = 0; done < length; at += BYTES, done += DATA) {
            int left = length - done;
            out.putInt(at, done == 0 ? left | FIRST : left);
            System.arraycopy(batch, done, blocks, at + Integer.BYTES, Math.min(left, DATA));
            writeChecksum(blocks, at, segment, start + at / BYTES);
        }
        return blocks;
    }

    /** Writes the checksum of the block at this position of the array. */
    static void writeChecksum(byte[] blocks, int at, long segment, int number) {
        ByteBuffer.wrap(blocks).putInt(at + CHECKSUM_OFFSET, checksum(segment, number, blocks, at, CHECKSUM_OFFSET));
    }

    static boolean isValid(byte[] blocks, int at, long segment, int number) {
        return ByteBuffer.wrap(blocks).getInt(at + CHECKSUM_OFFSET)
                == checksum(segment, number, blocks, at, CHECKSUM_OFFSET);
    }

    /** Classifies one block, given the data of the entire segment. */
    static Kind kind(byte[] segmentData, long segment, int number) {
        int at = number * BYTES;
        if (Arrays.equals(segmentData, at, at + BYTES, BLANK, 0, BYTES)) {
            return Kind.BLANK;
        }
        if (!isValid(segmentData, at, segment, number)) {
            return Kind.UNSOUND;
        }
        return ByteBuffer.wrap(segmentData).getInt(at) < 0 ? Kind.FIRST : Kind.FURTHER;
    }

    /** Returns the remaining length of the batch to which a valid block belongs, including the data in that block. */
    static int remainingBytes(byte[] segmentData, int number) {
        return ByteBuffer.wrap(segmentData).getInt(number * BYTES) & ~FIRST;
    }

    /**
     * Returns the CRC-32C of {@code file}, {@code part} and a range of bytes. The two numbers tie the checksum to the
     * location of the bytes.
     */
    static int checksum(long file, long part, byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(
                ByteBuffer.allocate(2 * Long.BYTES).putLong(file).putLong(part).flip());
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }

    private static final byte[] BLANK = new byte[BYTES];
}
