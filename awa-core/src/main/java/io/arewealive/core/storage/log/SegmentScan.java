package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.storage.log.SegmentBlock.Kind;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of scanning a segment file: its records, and whether it has a torn tail. A torn tail is the partly written
 * batch that a crash can leave after the last synced batch.
 *
 * <p>A segment is filled with zeros and synced before it gets its name, and a batch is written only after the previous
 * batch was synced. A crash can therefore leave only <em>one</em> batch incomplete, with some blocks written and the
 * other blocks still zero (blank). The scan accepts a torn tail under two conditions: at least one block of the batch
 * is blank, and all other blocks up to the end of the file are blank or are valid blocks of the same batch. Such a
 * batch was never synced, so nothing in it was acknowledged.
 *
 * <p>Anything else is damage:
 *
 * <ul>
 *   <li>An invalid block. A crash cannot cause one, because disks write blocks atomically.
 *   <li>A block of a second batch after an incomplete batch. The incomplete batch must have been synced before the
 *       second batch was written.
 *   <li>A batch that does not start with its first block.
 *   <li>A wrong file length.
 * </ul>
 *
 * @param header the header of the segment
 * @param records all records of complete batches
 * @param end the first block after the complete batches
 * @param torn the length of the torn tail in blocks, which must be zeroed; 0 if there is no torn tail
 * @param sealed whether the log continues in the next segment
 */
record SegmentScan(SegmentHeader header, List<LogRecord> records, int end, int torn, boolean sealed) {

    static SegmentScan of(String file, long number, byte[] data) {
        SegmentHeader header = SegmentHeader.decode(file, number, data);
        if (data.length != header.bytes()) {
            throw new DamagedException(
                    file,
                    Math.min(data.length, header.bytes()),
                    "it contains " + data.length + " bytes, but was created with " + header.bytes());
        }
        return new Scanner(file, header, data).run();
    }

    private static final class Scanner {
        private final String file;
        private final SegmentHeader header;
        private final byte[] data;
        private final int blocks;
        private final List<LogRecord> records = new ArrayList<>();
        private int at = 1;
        private boolean sealed;

        Scanner(String file, SegmentHeader header, byte[] data) {
            this.file = file;
            this.header = header;
            this.data = data;
            this.blocks = data.length / SegmentBlock.BYTES;
        }

        SegmentScan run() {
            while (at < blocks && !sealed && isWhole(at)) {
                readBatch(at);
                at += SegmentBlock.blockCount(SegmentBlock.remainingBytes(data, at));
            }
            return new SegmentScan(header, List.copyOf(records), at, torn(), sealed);
        }

        private boolean isWhole(int start) {
            if (kind(start) != Kind.FIRST) {
                return false;
            }
            int count = SegmentBlock.blockCount(SegmentBlock.remainingBytes(data, start));
            if (count == 0 || count > blocks - start) {
                throw damage(
                        start,
                        "a batch of " + SegmentBlock.remainingBytes(data, start) + " bytes does not fit into the file");
            }
            for (int i = 1; i < count; i++) {
                if (kind(start + i) == Kind.BLANK) {
                    return false;
                }
                requirePart(start, start + i, SegmentBlock.remainingBytes(data, start));
            }
            return true;
        }

        /**
         * Verifies that everything after the complete batches is blank or left over from a single batch. Returns the
         * length of this torn tail in blocks.
         */
        private int torn() {
            int torn = 0;
            long batch = at < blocks && kind(at) == Kind.FIRST ? SegmentBlock.remainingBytes(data, at) : -1;
            for (int block = at; block < blocks; block++) {
                if (kind(block) == Kind.BLANK) {
                    continue;
                }
                if (sealed) {
                    throw damage(block, "there is data after the segment's end marker");
                }
                if (block > at) {
                    if (batch < 0) {
                        batch = SegmentBlock.remainingBytes(data, block) + (long) (block - at) * SegmentBlock.DATA;
                    }
                    requirePart(at, block, batch);
                } else if (kind(block) != Kind.FIRST) {
                    throw damage(block, "a batch does not begin with its first block");
                }
                torn = block - at + 1;
            }
            return torn;
        }

        private void requirePart(int start, int block, long batch) {
            if (kind(block) == Kind.FIRST) {
                throw damage(
                        start,
                        "this batch is incomplete although a later one follows at byte "
                                + (long) block * SegmentBlock.BYTES);
            }
            if (SegmentBlock.remainingBytes(data, block) != batch - (long) (block - start) * SegmentBlock.DATA) {
                throw damage(block, "this block belongs to another batch");
            }
        }

        private Kind kind(int block) {
            Kind kind = SegmentBlock.kind(data, header.number(), block);
            if (kind == Kind.UNSOUND) {
                throw damage(block, "the checksum of this block does not match its contents");
            }
            return kind;
        }

        private void readBatch(int start) {
            byte[] batch = new byte[SegmentBlock.remainingBytes(data, start)];
            for (int done = 0, from = start * SegmentBlock.BYTES + Integer.BYTES;
                    done < batch.length;
                    done += SegmentBlock.DATA, from += SegmentBlock.BYTES) {
                System.arraycopy(data, from, batch, done, Math.min(SegmentBlock.DATA, batch.length - done));
            }
            WireReader in = new WireReader(Bytes.owning(batch));
            try {
                while (in.remaining() > 0) {
                    LogRecord record = LogRecord.read(in);
                    sealed |= record instanceof LogRecord.Seal;
                    records.add(record);
                }
            } catch (WireException e) {
                throw damage(start, "a batch cannot be read: " + e.getMessage());
            }
        }

        private DamagedException damage(int block, String what) {
            return new DamagedException(file, (long) block * SegmentBlock.BYTES, what);
        }
    }
}
