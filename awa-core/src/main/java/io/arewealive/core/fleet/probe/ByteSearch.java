package io.arewealive.core.fleet.probe;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Searches a stream for a byte sequence, block by block, with the Horspool algorithm ("Practical fast searching in
 * strings", Horspool, 1980). The tail of each block is kept, so that matches across block boundaries are found.
 */
final class ByteSearch {

    /** The minimum space in {@link #block()} after each call of {@link #isFound}. */
    static final int MIN_BLOCK_SIZE = 64 << 10;

    private final byte[] pattern;
    private final int[] skips = new int[256];
    private final ByteBuffer block;

    ByteSearch(byte... pattern) {
        this.pattern = pattern.clone();
        this.block = ByteBuffer.allocate(MIN_BLOCK_SIZE + pattern.length);
        Arrays.fill(skips, pattern.length);
        for (int i = 0; i < pattern.length - 1; i++) {
            skips[pattern[i] & 0xff] = pattern.length - 1 - i;
        }
    }

    /** Returns the buffer to which the caller adds the next bytes. */
    ByteBuffer block() {
        return block;
    }

    /** Returns whether the bytes added so far contain the sequence. Must be called after each block. */
    boolean isFound() {
        int end = block.position();
        int at = 0;
        while (at + pattern.length <= end) {
            if (isAt(at)) {
                return true;
            }
            at += skips[block.get(at + pattern.length - 1) & 0xff];
        }
        int kept = Math.min(end, pattern.length - 1);
        block.limit(end).position(end - kept);
        block.compact();
        return false;
    }

    private boolean isAt(int at) {
        for (int i = pattern.length - 1; i >= 0; i--) {
            if (block.get(at + i) != pattern[i]) {
                return false;
            }
        }
        return true;
    }
}
