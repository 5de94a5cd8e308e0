package io.arewealive.core.base.wire;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/**
 * Reads data that {@link WireWriter} has written. Every length is checked against the remaining data before memory is
 * allocated.
 */
public final class WireReader {

    private final byte[] data;
    private final int end;
    private int position;

    /** Creates a reader for all bytes. */
    public WireReader(Bytes bytes) {
        this(bytes.array(), 0, bytes.length());
    }

    /** Creates a reader for a part of an array, which must not change while it is read. */
    public WireReader(byte[] data, int from, int length) {
        this.data = data;
        this.position = from;
        this.end = from + length;
    }

    /** Reads an unsigned 8-bit integer. */
    public int u8() {
        require(1);
        return data[position++] & 0xff;
    }

    /** Reads a boolean, stored as one byte with the value 0 or 1. */
    public boolean bool() {
        int value = u8();
        if (value > 1) {
            throw new WireException("a boolean must be 0 or 1, found " + value);
        }
        return value == 1;
    }

    /** Reads a 32-bit integer. */
    public int i32() {
        require(4);
        return next32();
    }

    /** Reads a 64-bit integer. */
    public long i64() {
        require(8);
        return (long) next32() << 32 | Integer.toUnsignedLong(next32());
    }

    /** Reads a UUID of 16 bytes. */
    public UUID uuid() {
        return new UUID(i64(), i64());
    }

    /** Reads a string of at most {@code maxBytes} bytes in UTF-8. */
    public String text(int maxBytes) {
        int length = length(maxBytes);
        String value = new String(data, position, length, StandardCharsets.UTF_8);
        position += length;
        return value;
    }

    /** Reads a copy of at most {@code max} bytes. */
    public Bytes bytes(int max) {
        return raw(length(max));
    }

    /** Reads the given number of bytes, without a length prefix. */
    public Bytes raw(int length) {
        require(length);
        byte[] value = new byte[length];
        System.arraycopy(data, position, value, 0, length);
        position += length;
        return Bytes.owning(value);
    }

    /**
     * Reads like {@link #bytes}, but the result also includes the length prefix and the given number of following
     * bytes.
     */
    public Bytes framed(int max, int following) {
        int from = position;
        int length = length(max) + following;
        require(length);
        position += length;
        return Bytes.owning(Arrays.copyOfRange(data, from, position));
    }

    /** Reads an optional value, preceded by a flag. */
    public <T> Optional<T> optional(Function<WireReader, T> each) {
        return bool() ? Optional.of(each.apply(this)) : Optional.empty();
    }

    /** Reads a list of at most {@code max} values, each of at least one byte. */
    public <T> List<T> list(int max, Function<WireReader, T> each) {
        int count = count(max);
        List<T> values = new ArrayList<>(Math.min(count, 1024));
        for (int i = 0; i < count; i++) {
            values.add(each.apply(this));
        }
        return List.copyOf(values);
    }

    /** Reads the number of values that follow, at most {@code max} and each of at least one byte. */
    public int count(int max) {
        return length(max);
    }

    /** Reads an enum constant, stored as its ordinal. */
    public <E extends Enum<E>> E constant(E[] constants) {
        int ordinal = u8();
        if (ordinal >= constants.length) {
            throw new WireException(
                    "there is no " + constants.getClass().getComponentType().getSimpleName() + " number " + ordinal);
        }
        return constants[ordinal];
    }

    /** Returns the number of unread bytes. */
    public int remaining() {
        return end - position;
    }

    /** Skips all remaining bytes. */
    public void skipRest() {
        position = end;
    }

    /** Throws a {@link WireException} if unread bytes remain. */
    public void expectEnd() {
        if (remaining() != 0) {
            throw new WireException(remaining() + " unexpected bytes at the end");
        }
    }

    private int next32() {
        int at = position;
        position += 4;
        return data[at] << 24 | (data[at + 1] & 0xff) << 16 | (data[at + 2] & 0xff) << 8 | (data[at + 3] & 0xff);
    }

    private int length(int max) {
        int length = i32();
        if (length < 0 || length > max) {
            throw new WireException("length " + Integer.toUnsignedLong(length) + " exceeds the limit of " + max);
        }
        require(length);
        return length;
    }

    private void require(int bytes) {
        if (bytes < 0 || remaining() < bytes) {
            throw new WireException("truncated: " + bytes + " bytes expected, " + remaining() + " left");
        }
    }
}
