package io.arewealive.command;

import java.util.OptionalLong;
import java.util.UUID;

/**
 * The id of a command that changes the cluster. A retry with the same id is applied at most once, and the id allows the
 * caller to query the outcome of an attempt whose response was lost.
 *
 * <p>{@link Repeatable#newCommandId} creates ids. The first 48 bits of the UUID (version 8, RFC 9562) hold the log
 * index at which the id was created, so that a retry carries this index wherever the text of the id is stored.
 *
 * @param value the 128-bit id
 */
public record CommandId(UUID value) {

    private static final int INDEX_SHIFT = 16;
    private static final int VERSION = 8;
    private static final int VARIANT = 2;
    private static final long RANDOM_BITS = 0xFFF;

    /**
     * Creates an id. Callers use {@link Repeatable#newCommandId} instead.
     *
     * @param logIndex the index up to which the log is known to be committed; 0 or more, less than 2^48
     */
    public static CommandId madeAt(long logIndex) {
        if (logIndex < 0 || logIndex >= 1L << (Long.SIZE - INDEX_SHIFT)) {
            throw new IllegalArgumentException("log index " + logIndex + " must lie between 0 and 2^48 - 1");
        }
        UUID random = UUID.randomUUID();
        long high = (logIndex << INDEX_SHIFT) | (VERSION << 12) | (random.getMostSignificantBits() & RANDOM_BITS);
        return new CommandId(new UUID(high, random.getLeastSignificantBits()));
    }

    /**
     * Parses the canonical form of a UUID.
     *
     * @throws IllegalArgumentException if the text is not a UUID
     */
    public static CommandId parse(String text) {
        return new CommandId(UUID.fromString(text));
    }

    /**
     * Returns the log index at which this id was created; empty for a UUID from another source. A command with such an
     * id is refused.
     */
    public OptionalLong logIndex() {
        return value.version() == VERSION && value.variant() == VARIANT
                ? OptionalLong.of(value.getMostSignificantBits() >>> INDEX_SHIFT)
                : OptionalLong.empty();
    }

    /** Same result as the generated method, but faster: ids are looked up in maps at every step. */
    @Override
    public boolean equals(Object other) {
        return other instanceof CommandId id && value.equals(id.value);
    }

    @Override
    public int hashCode() {
        return value.hashCode();
    }

    @Override
    public String toString() {
        return value.toString();
    }
}
