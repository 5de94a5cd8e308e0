package io.arewealive.standalone.cli;

import io.arewealive.internal.text.Screen;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.Supplier;

/**
 * The standard streams of a command and the input of the user.
 *
 * @param canPrompt whether the user can be asked: stdin and stderr are a terminal
 * @param isOutputTerminal whether stdout is a terminal
 * @param noColor whether the user has disabled colors in general
 * @param input the standard input as text
 * @param bytes the standard input as bytes; use either {@code input} or {@code bytes}, not both
 * @param screen the current size of the terminal, which may change at any time
 */
public record Terminal(
        boolean canPrompt,
        boolean isOutputTerminal,
        boolean noColor,
        BufferedReader input,
        InputStream bytes,
        Supplier<Screen> screen) {

    private static final int STDIN = 0;
    private static final int STDOUT = 1;
    private static final int STDERR = 2;

    public static Terminal ofProcess(InputStream input, Map<String, String> environment) {
        boolean dumb = "dumb".equals(environment.get("TERM"));
        return new Terminal(
                isTerminal(STDIN) && isTerminal(STDERR),
                isTerminal(STDOUT),
                dumb || !environment.getOrDefault("NO_COLOR", "").isEmpty(),
                new BufferedReader(new InputStreamReader(input, Charset.defaultCharset())),
                input,
                Terminal::measureScreen);
    }

    /**
     * Returns the terminal size as reported by {@code stty}, because Java has no API for it. If the size is unknown,
     * returns {@link Screen#SCROLLING}, which does not limit the number of rows.
     */
    private static Screen measureScreen() {
        try {
            Process stty = new ProcessBuilder("stty", "size")
                    .redirectInput(Path.of("/dev/tty").toFile())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            var size = new Scanner(stty.getInputStream(), StandardCharsets.US_ASCII);
            int rows = size.nextInt();
            int columns = size.nextInt();
            return rows > 0 && columns > 0 ? new Screen(rows, columns) : Screen.SCROLLING;
        } catch (IOException | NoSuchElementException e) {
            return Screen.SCROLLING;
        }
    }

    /** Returns the next line of input without surrounding blanks; empty at the end of the input. */
    public Optional<String> line() {
        try {
            return Optional.ofNullable(input.readLine()).map(String::strip);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns true if the file descriptor is connected to a terminal. Prefers {@code /proc} to
     * {@code System.console()}, which covers stdin and stdout together, and behaves differently between Java versions.
     */
    @SuppressWarnings("SystemConsoleNull") // only a fallback for systems without /proc; at worst, a prompt reads EOF
    private static boolean isTerminal(int stream) {
        try {
            String target =
                    Files.readSymbolicLink(Path.of("/proc/self/fd/" + stream)).toString();
            return target.startsWith("/dev/pts/") || target.startsWith("/dev/tty") || target.equals("/dev/console");
        } catch (IOException | UnsupportedOperationException e) {
            return System.console() != null;
        }
    }
}
