package io.arewealive.core.storage.log;

/**
 * The sizes of segment files.
 *
 * @param segmentBytes the maximum segment size, which is exceeded only to hold a single larger batch
 * @param firstSegmentBytes the size of the first segment; each further segment is twice as large as its predecessor, up
 *     to the maximum
 */
public record LogOptions(int segmentBytes, int firstSegmentBytes) {

    /** Checks the sizes. */
    public LogOptions {
        if (firstSegmentBytes < 4 * SegmentBlock.BYTES || segmentBytes < firstSegmentBytes) {
            throw new IllegalArgumentException("segments of " + firstSegmentBytes + " to " + segmentBytes
                    + " bytes are invalid: the first one needs at least " + 4 * SegmentBlock.BYTES
                    + ", the largest must not be smaller than the first");
        }
    }

    /** Returns the sizes for real disks: 256 KiB, growing to 8 MiB. */
    public static LogOptions standard() {
        return new LogOptions(8 << 20, 256 << 10);
    }

    /** Returns the sizes for in-memory logs and simulations: 16 KiB, growing to 256 KiB. */
    public static LogOptions small() {
        return new LogOptions(256 << 10, 16 << 10);
    }

    int nextSegmentBytes(int previous) {
        return (int) Math.min(segmentBytes, 2L * previous);
    }
}
