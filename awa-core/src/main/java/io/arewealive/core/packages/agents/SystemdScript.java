package io.arewealive.core.packages.agents;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.core.process.ShellText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/**
 * Builds the commands that call {@code systemd-unit.sh}. The script is passed as text, so that a stop does not depend
 * on a file that an upgrade could replace.
 */
final class SystemdScript {
    private static final String TEXT = read();

    /**
     * A shell command that stores the script in a variable. The command is a single line, as the stop supervisor
     * requires.
     */
    static final String DEFINITION = "awa_unit=$(printf %b "
            + ShellText.quoted(TEXT.replace("\\", "\\\\").replace("\n", "\\n")) + "); ";

    private SystemdScript() {}

    /** Returns the shell command for an action. {@link #DEFINITION} must run before it in the same shell. */
    static String words(String action, String unit) {
        return "/bin/sh -c \"$awa_unit\" awa-unit " + action + " " + ShellText.quoted(unit);
    }

    /** Returns the program and the arguments for an action. */
    static List<String> command(String action, String unit) {
        return List.of("/bin/sh", "-c", TEXT, "awa-unit", action, unit);
    }

    private static String read() {
        try (InputStream in = Objects.requireNonNull(SystemdScript.class.getResourceAsStream("systemd-unit.sh"))) {
            return new String(in.readAllBytes(), US_ASCII)
                    .lines()
                    .map(String::strip)
                    .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                    .collect(Collectors.joining("\n"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
