package io.arewealive.core.base.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Optional;

/**
 * Reads files that are expected to be small, with a size limit in case an operator has specified the wrong path.
 * Thread-safe.
 */
public final class SmallFile {

    private static final String BYTE_ORDER = "\ufeff";

    private SmallFile() {}

    /**
     * Returns the content of a file; empty if it is larger than {@code most} bytes. Also works for files that do not
     * report their size, such as {@code /dev/zero}.
     */
    public static Optional<byte[]> read(Path file, int most) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(most + 1);
            return bytes.length > most ? Optional.empty() : Optional.of(bytes);
        }
    }

    /**
     * Decodes a text file in UTF-8, or in UTF-16 with a byte order mark.
     *
     * @throws CharacterCodingException if it has another encoding
     */
    public static String text(byte[] bytes) throws CharacterCodingException {
        String text = charset(bytes).newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        if (text.indexOf('\0') >= 0) { // reject NUL characters, as in UTF-16 without a byte order mark
            throw new MalformedInputException(1);
        }
        return text.startsWith(BYTE_ORDER) ? text.substring(BYTE_ORDER.length()) : text;
    }

    /** Returns whether {@link #text} accepts the content. */
    public static boolean isText(byte[] bytes) {
        try {
            String unused = text(bytes);
            return true;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    /** Like {@link #text}, but accepts an unknown encoding, whose invalid bytes are replaced. */
    public static String lenientText(byte[] bytes) {
        try {
            return text(bytes);
        } catch (CharacterCodingException e) {
            return new String(bytes, StandardCharsets.UTF_8);
        }
    }

    /**
     * Returns the decoded content between the first and the last line of a PEM file.
     *
     * @throws IllegalArgumentException if the content is not Base64
     */
    public static byte[] pem(byte[] bytes) throws CharacterCodingException {
        return Base64.getDecoder()
                .decode(text(bytes).replaceAll("-----[A-Z ]+-----", "").replaceAll("\\s", ""));
    }

    private static Charset charset(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
