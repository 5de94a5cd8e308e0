package io.arewealive.standalone.cli;

import io.arewealive.core.base.files.SmallFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;

/** Reads text files that are arguments of commands. */
public final class TextFile {

    private TextFile() {}

    /**
     * Returns the contents of the file.
     *
     * @param name the name of the file; {@code -} for the standard input
     * @param maxBytes the maximum number of bytes
     * @param expectedContents the expected contents, for the error message
     */
    public static String read(Shell shell, String name, int maxBytes, String expectedContents) {
        byte[] bytes;
        try (InputStream in = name.equals("-")
                ? shell.terminal().bytes()
                : Files.newInputStream(shell.sources().get().workingDirectory().resolve(name))) {
            bytes = in.readNBytes(maxBytes + 1);
        } catch (IOException e) {
            throw new CommandFailed(
                    Exit.BAD_INPUT, name + " cannot be read: " + e + "; specify a file with " + expectedContents);
        }
        if (bytes.length > maxBytes) {
            throw new CommandFailed(
                    Exit.BAD_INPUT, name + " has more than " + maxBytes + " bytes; split it into several files");
        }
        try {
            return SmallFile.text(bytes);
        } catch (CharacterCodingException e) {
            throw new CommandFailed(Exit.BAD_INPUT, name + " is not UTF-8; save it with that encoding");
        }
    }
}
