package io.arewealive.core.base.files;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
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

    /** The cause and the remedy for undecodable bytes. The text continues a sentence that begins with their place. */
    public static final String NOT_UTF_8 = "contains bytes that are not valid UTF-8; save the file in UTF-8";

    private static final String BYTE_ORDER = "\ufeff";

    /** The mark for undecodable bytes: an unpaired surrogate, which no valid input yields. */
    private static final char UNDECODABLE = Character.MAX_LOW_SURROGATE;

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
     * Decodes a text file in UTF-8, or in UTF-16 with a byte order mark. Undecodable bytes are marked, so that they do
     * no harm in a comment. Pass each value of the file to {@link #requireDecoded}.
     */
    public static String decode(byte[] bytes) {
        try {
            String text = charset(bytes)
                    .newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE)
                    .onUnmappableCharacter(CodingErrorAction.REPLACE)
                    .replaceWith(String.valueOf(UNDECODABLE))
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .replace('\0', UNDECODABLE); // NUL characters occur in UTF-16 without a byte order mark
            return text.startsWith(BYTE_ORDER) ? text.substring(BYTE_ORDER.length()) : text;
        } catch (CharacterCodingException e) {
            throw new AssertionError("the decoder replaces invalid input", e);
        }
    }

    /**
     * Returns a part of a {@linkplain #decode decoded} file unchanged.
     *
     * @throws IllegalArgumentException if the part contains undecodable bytes; the message does not include the part
     */
    public static String requireDecoded(String part) {
        if (hasUndecodable(part)) {
            throw new IllegalArgumentException("it " + NOT_UTF_8);
        }
        return part;
    }

    /**
     * Decodes a file that has no comments.
     *
     * @throws CharacterCodingException if the file contains undecodable bytes
     */
    public static String text(byte[] bytes) throws CharacterCodingException {
        String text = decode(bytes);
        if (hasUndecodable(text)) {
            throw new MalformedInputException(1);
        }
        return text;
    }

    /**
     * Decodes a file that contains a single value, such as a password, and removes the final line break.
     *
     * @throws CharacterCodingException if the file contains undecodable bytes
     */
    public static String value(byte[] bytes) throws CharacterCodingException {
        return text(bytes).replaceFirst("\\R\\z", "");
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

    private static boolean hasUndecodable(String text) {
        return text.codePoints().anyMatch(each -> each == UNDECODABLE);
    }

    private static Charset charset(byte[] bytes) {
        int mark = bytes.length < 2 ? 0 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        return mark == 0xFEFF || mark == 0xFFFE ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }
}
