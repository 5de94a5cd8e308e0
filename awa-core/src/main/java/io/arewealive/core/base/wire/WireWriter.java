package io.arewealive.core.base.wire;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;

/** Writes values in sequence, big-endian and with lengths before contents. The counterpart of {@link WireReader}. */
public final class WireWriter {

    private static final int MAX_BYTES_PER_CHAR = 3;

    private byte[] buffer;
    private int size;

    /** Creates a writer with an initial capacity for a small message. */
    public WireWriter() {
        this(128);
    }

    /** Creates a writer with this initial capacity in bytes; it grows as needed. */
    public WireWriter(int capacity) {
        buffer = new byte[Math.max(16, capacity)];
    }

    /** Writes an 8-bit integer. */
    public WireWriter u8(int value) {
        reserve(1);
        buffer[size++] = (byte) value;
        return this;
    }

    /** Writes a boolean as one byte, 0 or 1. */
    public WireWriter bool(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Writes a 32-bit integer. */
    public WireWriter i32(int value) {
        reserve(4);
        for (int shift = 24; shift >= 0; shift -= 8) {
            buffer[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes a 64-bit integer. */
    public WireWriter i64(long value) {
        reserve(8);
        for (int shift = 56; shift >= 0; shift -= 8) {
            buffer[size++] = (byte) (value >>> shift);
        }
        return this;
    }

    /** Writes a UUID as 16 bytes. */
    public WireWriter uuid(UUID value) {
        return i64(value.getMostSignificantBits()).i64(value.getLeastSignificantBits());
    }

    /** Writes a string in UTF-8, preceded by its length in bytes. */
    public WireWriter text(String value) {
        byte[] encoded = value.getBytes(StandardCharsets.UTF_8);
        return i32(encoded.length).raw(encoded);
    }

    /**
     * Writes a string like {@link #text(String)}, but shortens one that has more than {@code maxBytes} bytes in UTF-8.
     */
    public WireWriter text(String value, int maxBytes) {
        int alwaysFits = maxBytes / MAX_BYTES_PER_CHAR;
        return text(
                value.length() <= alwaysFits || value.getBytes(StandardCharsets.UTF_8).length <= maxBytes
                        ? value
                        : value.substring(0, alwaysFits - 1) + "…");
    }

    /** Writes bytes, preceded by their number. */
    public WireWriter bytes(Bytes value) {
        return i32(value.length()).raw(value.array());
    }

    /** Writes bytes without a length. */
    public WireWriter raw(byte[] value) {
        reserve(value.length);
        System.arraycopy(value, 0, buffer, size, value.length);
        size += value.length;
        return this;
    }

    /** Writes a flag, followed by the value if there is one. */
    public <T> WireWriter optional(Optional<T> value, BiConsumer<WireWriter, T> each) {
        bool(value.isPresent());
        value.ifPresent(present -> each.accept(this, present));
        return this;
    }

    /** Writes the number of values and the values. */
    public <T> WireWriter list(Collection<T> values, BiConsumer<WireWriter, T> each) {
        i32(values.size());
        values.forEach(value -> each.accept(this, value));
        return this;
    }

    /** Returns the number of bytes written. */
    public int size() {
        return size;
    }

    /**
     * Reserves exactly this many additional bytes, so that large contents are not copied when the buffer grows or is
     * returned.
     */
    public WireWriter room(long more) {
        buffer = Arrays.copyOf(buffer, Math.toIntExact(size + more));
        return this;
    }

    /** Returns all written bytes. If the buffer is full, it is not copied, and later writes allocate a new one. */
    public Bytes toBytes() {
        // Sharing a full buffer is safe, because it is never written to again.
        return Bytes.owning(size == buffer.length ? buffer : Arrays.copyOf(buffer, size));
    }

    private void reserve(int more) {
        if (buffer.length - size < more) {
            buffer = Arrays.copyOf(buffer, Math.max(buffer.length * 2, Math.addExact(size, more)));
        }
    }
}
