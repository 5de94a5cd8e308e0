package io.arewealive.core.base.wire;

import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;

/**
 * Writes and reads Deflate streams (RFC 1951) that have no final block, so that content can be appended without
 * changing the existing bytes.
 */
public final class Deflate {
    private static final int BUFFER_BYTES = 2_048;

    private Deflate() {}

    /**
     * Returns the stream with further content appended.
     *
     * @param recent the end of the stream's current content, of any length; used as the dictionary, so that repetitions
     *     of it take little space
     */
    public static Bytes append(Bytes stream, Bytes recent, Bytes content) {
        // Compress large contents for speed, because they come from a busy log.
        var deflater = new Deflater(
                content.length() > 8 * BUFFER_BYTES ? Deflater.BEST_SPEED : Deflater.DEFAULT_COMPRESSION, true);
        try {
            deflater.setDictionary(recent.array());
            deflater.setInput(content.array());
            var out = new WireWriter().raw(stream.array());
            byte[] buffer = new byte[BUFFER_BYTES];
            int count;
            do {
                count = deflater.deflate(buffer, 0, buffer.length, Deflater.SYNC_FLUSH);
                out.raw(Arrays.copyOf(buffer, count));
            } while (count == buffer.length);
            return out.toBytes();
        } finally {
            deflater.end();
        }
    }

    /**
     * Returns the content of a stream.
     *
     * @throws WireException if it is damaged or too large
     */
    public static Bytes contentOf(Bytes stream, int maxBytes) {
        var inflater = new Inflater(true);
        try {
            inflater.setInput(stream.array());
            var out = new WireWriter();
            byte[] buffer = new byte[BUFFER_BYTES];
            for (int count = inflater.inflate(buffer); count > 0; count = inflater.inflate(buffer)) {
                if (out.raw(Arrays.copyOf(buffer, count)).size() > maxBytes) {
                    throw new WireException("its content exceeds " + maxBytes + " bytes");
                }
            }
            return out.toBytes();
        } catch (DataFormatException e) {
            throw new WireException("it cannot be decompressed: " + e.getMessage());
        } finally {
            inflater.end();
        }
    }
}
