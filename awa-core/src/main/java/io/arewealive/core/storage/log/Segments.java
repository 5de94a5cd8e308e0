package io.arewealive.core.storage.log;

import io.arewealive.core.base.wire.Bytes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * Manages the segment files: appends batches to the last segment, and deletes the oldest segments.
 *
 * <p>A rollover to the next segment has these steps:
 * <ol>
 *   <li>The next file is created under a temporary name, filled with zeros, synced and renamed. Then the
 *       directory is synced.
 *   <li>The old file is sealed and synced. The seal declares that the next file exists.
 *   <li>The next file receives batches.
 * </ol>
 *
 * <p>Because of the seal, recovery can detect any missing file, even the last file. Because files are filled with zeros
 * in advance, a batch never changes the length of a file.
 */
final class Segments {

    private static final String UNFINISHED = "segment.tmp";
    private static final byte[] ZEROS = new byte[64 << 10];

    private final Disk disk;
    private final LogOptions options;
    private final LongSupplier nanos;
    private final List<SegmentHeader> segments;
    private int end;
    private long syncs;
    private long lastSyncNanos;
    private long named;
    private String name = "";

    Segments(Disk disk, LogOptions options, LongSupplier nanos, List<SegmentHeader> found, int end) {
        this.disk = disk;
        this.options = options;
        this.nanos = nanos;
        this.segments = new ArrayList<>(found);
        this.end = end;
    }

    /** Creates the first file, if there is none. */
    void begin() throws IOException {
        if (segments.isEmpty()) {
            make(1, options.firstSegmentBytes(), LogState.EMPTY);
        }
    }

    /**
     * Writes a batch with one sync. {@code before} is the log state before the batch, which goes into the header if a
     * new segment is needed.
     */
    void append(Bytes batch, LogState before) throws IOException {
        int count = SegmentBlock.blockCount(batch.length());
        if (end + count + 1 > last().bytes() / SegmentBlock.BYTES) { // reserve one block for the seal
            roll(count, before);
        }
        SegmentHeader active = last();
        write(active, SegmentBlock.encode(active.number(), end, batch.array(), batch.length()), end);
        end += count;
        syncs++;
    }

    /**
     * Atomically creates or replaces a segment file with these contents, padded with zeros. The file is durable when
     * this method returns.
     */
    void put(SegmentHeader segment, byte[] contents) throws IOException {
        AtomicFile.create(disk, UNFINISHED, LogRecovery.segmentName(segment.number()), file -> {
            disk.write(file, 0, contents, 0, contents.length);
            for (int at = contents.length; at < segment.bytes(); at += ZEROS.length) {
                disk.write(file, at, ZEROS, 0, Math.min(ZEROS.length, segment.bytes() - at));
            }
        });
    }

    /**
     * Deletes the oldest segments as long as they contain no entry after this index. The last segment is always kept.
     */
    void deleteThrough(long index) throws IOException {
        while (segments.size() > 1 && segments.get(1).firstIndex() - 1 <= index) {
            disk.delete(LogRecovery.segmentName(segments.get(0).number()));
            disk.forceDirectory(); // after each deletion, so that a crash cannot leave a gap
            segments.remove(0);
        }
    }

    int count() {
        return segments.size();
    }

    long bytes() {
        return segments.stream().mapToLong(SegmentHeader::bytes).sum();
    }

    long syncs() {
        return syncs;
    }

    long lastSyncNanos() {
        return lastSyncNanos;
    }

    private SegmentHeader last() {
        return segments.get(segments.size() - 1);
    }

    private void roll(int blocks, LogState before) throws IOException {
        SegmentHeader full = last();
        int sealAt = end;
        int minBytes = Math.multiplyExact(blocks + 2, SegmentBlock.BYTES);
        make(full.number() + 1, Math.max(minBytes, options.nextSegmentBytes(full.bytes())), before);
        write(full, LogRecord.sealBlock(full.number(), sealAt), sealAt);
        disk.release(LogRecovery.segmentName(full.number()));
    }

    private void make(long number, int bytes, LogState before) throws IOException {
        int whole = bytes / SegmentBlock.BYTES * SegmentBlock.BYTES;
        SegmentHeader header =
                new SegmentHeader(number, whole, before.lastIndex() + 1, before.hardState(), before.commit());
        put(header, header.encode());
        segments.add(header);
        end = 1;
    }

    private String nameOf(SegmentHeader segment) {
        if (named != segment.number()) { // cached, because it is nearly always the same segment
            named = segment.number();
            name = LogRecovery.segmentName(named);
        }
        return name;
    }

    private void write(SegmentHeader segment, byte[] blocks, int at) throws IOException {
        String file = nameOf(segment);
        disk.write(file, (long) at * SegmentBlock.BYTES, blocks, 0, blocks.length);
        long before = nanos.getAsLong();
        disk.sync(file);
        lastSyncNanos = nanos.getAsLong() - before;
    }
}
