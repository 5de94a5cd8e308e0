package io.arewealive.core.process;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;

/**
 * Rejects scripts that were saved in a format that the operating system cannot run. The system would report a missing
 * file, or run the script with another interpreter.
 */
public final class ScriptForm {

    private static final int FIRST_LINE = 256;

    private ScriptForm() {}

    /**
     * Checks the first line of a program.
     *
     * @throws IOException if it is a script with a byte order mark or Windows line endings
     */
    public static void check(String program) throws IOException {
        String beginning = beginning(program);
        if (beginning.startsWith("\u00EF\u00BB\u00BF#!")
                || beginning.startsWith("\u00FF\u00FE#\0")
                || beginning.startsWith("\u00FE\u00FF\0#")) {
            throw new IOException(program + " begins with a byte order mark; save it in UTF-8 without one");
        }
        int end = beginning.indexOf('\n');
        if (beginning.startsWith("#!") && end > 0 && beginning.charAt(end - 1) == '\r') {
            throw new IOException(
                    program + " has Windows line endings (CRLF); convert them with: sed -i 's/\\r$//' " + program);
        }
    }

    /** Returns the first bytes; empty if the file cannot be read, because the system may still be able to run it. */
    private static String beginning(String program) {
        try {
            Path file = Path.of(program);
            if (!Files.isRegularFile(file)) {
                return "";
            }
            try (InputStream in = Files.newInputStream(file)) {
                return new String(in.readNBytes(FIRST_LINE), StandardCharsets.ISO_8859_1);
            }
        } catch (InvalidPathException | IOException e) {
            return "";
        }
    }
}
