package io.arewealive.standalone.bundle;

import io.arewealive.core.base.files.FileModes;
import io.arewealive.core.base.files.PrivateFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * A zip file of texts, readable only by its owner. Secrets in each text are masked, and long texts are truncated. If a
 * text is unavailable, its entry contains the reason.
 */
public final class Bundle implements AutoCloseable {

    /** The maximum number of characters of one text. */
    public static final int MAX_CHARACTERS = 2 << 20;

    private static final String CUT = "\n(truncated: longer than " + MAX_CHARACTERS + " characters)\n";

    private final ZipOutputStream zip;
    private final UnaryOperator<String> masking;

    private Bundle(OutputStream out, UnaryOperator<String> masking) {
        this.zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        this.masking = masking;
    }

    /**
     * Creates the file.
     *
     * @param masking removes secrets from a text
     * @throws FileAlreadyExistsException if the file exists; it is not overwritten
     */
    public static Bundle create(Path file, UnaryOperator<String> masking) throws IOException {
        return new Bundle(Channels.newOutputStream(FileModes.createFile(file, PrivateFile.OWNER)), masking);
    }

    /** Adds a text under this name. */
    public void add(String name, Supplier<String> text) throws IOException {
        zip.putNextEntry(new ZipEntry(name));
        zip.write(truncate(masking.apply(evaluate(text))).getBytes(StandardCharsets.UTF_8));
        zip.closeEntry();
    }

    private static String evaluate(Supplier<String> text) {
        try {
            return text.get();
        } catch (RuntimeException e) {
            return "not available: " + e.getMessage() + "\n";
        }
    }

    private static String truncate(String text) {
        return text.length() <= MAX_CHARACTERS ? text : text.substring(0, MAX_CHARACTERS) + CUT;
    }

    @Override
    public void close() throws IOException {
        zip.close();
    }
}
