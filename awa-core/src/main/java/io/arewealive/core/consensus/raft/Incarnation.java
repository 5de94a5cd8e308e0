package io.arewealive.core.consensus.raft;

import java.util.OptionalInt;

/**
 * Builds and decodes incarnation numbers, which identify one startup of a node. The upper 32 bits count the startups,
 * and the lower 32 bits are random. An older copy of a data directory continues counting from the time it was made, so
 * its next startup may have a count that other nodes already know; the random bits distinguish the two startups. In
 * earlier versions, the number is the count alone.
 */
public final class Incarnation {

    private static final int MARK_BITS = 32;

    private Incarnation() {}

    /** Combines a startup count and random bits into an incarnation number. */
    public static long of(long count, int mark) {
        return count << MARK_BITS | Integer.toUnsignedLong(mark);
    }

    /** Returns the incarnation number that follows {@code last}. */
    public static long next(long last, int mark) {
        return of(count(last) + 1, mark);
    }

    /** Returns the number of startups, including this one. */
    public static long count(long incarnation) {
        long count = incarnation >>> MARK_BITS;
        return count > 0 ? count : incarnation;
    }

    /** Returns the random bits, if the number contains any. */
    public static OptionalInt mark(long incarnation) {
        return count(incarnation) == incarnation ? OptionalInt.empty() : OptionalInt.of((int) incarnation);
    }
}
