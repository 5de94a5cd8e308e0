package io.arewealive.core.process.guard;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Passes arguments and variables to a program unchanged, in any locale.
 *
 * <p>Java replaces each character that the locale's character set lacks with a question mark, and without a locale that
 * set is ASCII. Such text is therefore passed as octal escapes of its UTF-8 form to a shell, which decodes it and then
 * executes the program. No text becomes part of the script, and variables stay out of the process list.
 */
public final class ProgramText {
    private static final Charset LOCALE = localeCharset();

    /**
     * The character set in which Java encodes arguments and variables. Before Java 18, it follows {@code
     * file.encoding}.
     */
    private static final Charset JAVA = Runtime.version().feature() < 18 ? Charset.defaultCharset() : LOCALE;

    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final char REPLACEMENT = '\uFFFD';

    private ProgramText() {}

    /** Returns whether a shell can set a variable with this name. */
    public static boolean isShellName(String name) {
        return SHELL_NAME.matcher(name).matches();
    }

    /**
     * Sets the command of a builder, and adds variables to its environment.
     *
     * @throws IOException if a text cannot reach the program unchanged
     */
    public static void pass(ProcessBuilder builder, List<String> command, Map<String, String> variables)
            throws IOException {
        requireIntact(command);
        var script = new StringBuilder(putVariables(builder.environment(), variables));
        var exec = new StringBuilder("exec");
        List<String> words = new ArrayList<>();
        for (String word : command) {
            String parameter = Integer.toString(words.size() + 1);
            if (passes(word)) {
                words.add(word);
            } else {
                words.add(escaped(word));
                script.append(decoding(parameter, "awa_word_" + parameter));
                parameter = "awa_word_" + parameter;
            }
            exec.append(" \"${").append(parameter).append("}\"");
        }
        if (!script.isEmpty()) {
            words.addAll(0, List.of("/bin/sh", "-c", script.append(exec).toString(), "awa-text"));
        }
        builder.command(words);
    }

    /**
     * Refuses arguments that Java has already altered, when it read them from the command line or the environment of
     * this process.
     */
    public static void requireIntact(List<String> arguments) throws IOException {
        for (String argument : arguments) {
            if (!isIntact(argument)) {
                throw refusal("an argument");
            }
        }
    }

    static boolean isIntact(String text) {
        return text.indexOf(REPLACEMENT) < 0
                || LOCALE.equals(UTF_8)
                || OperatingSystem.isWindows(); // exempt, because Windows has no LC_ALL
    }

    /** Adds the variables to the environment, escaped where necessary. Returns the shell commands that decode them. */
    private static String putVariables(Map<String, String> environment, Map<String, String> variables)
            throws IOException {
        var script = new StringBuilder();
        for (var variable : variables.entrySet()) {
            String name = variable.getKey();
            if (passes(name) && passes(variable.getValue())) {
                environment.put(name, variable.getValue());
            } else if (isShellName(name)) {
                environment.put(name, escaped(variable.getValue()));
                script.append(decoding(name, name));
            } else {
                throw refusal("the variable " + name);
            }
        }
        return script.toString();
    }

    private static boolean passes(String text) {
        return JAVA.equals(UTF_8) || JAVA.newEncoder().canEncode(text);
    }

    private static String escaped(String text) {
        var escaped = new StringBuilder();
        for (byte each : text.getBytes(UTF_8)) {
            if (each < 0 || each == '\\') {
                escaped.append("\\0").append(Integer.toOctalString(Byte.toUnsignedInt(each)));
            } else {
                escaped.append((char) each);
            }
        }
        return escaped.toString();
    }

    /**
     * Returns the shell commands that decode an escaped value. The commands append a dot to the value and remove the
     * dot afterwards, because command substitution would otherwise strip trailing line breaks.
     */
    private static String decoding(String from, String to) {
        return to + "=$(printf %b. \"${" + from + "}\") || exit 126; " + to + "=${" + to + "%.}; ";
    }

    private static IOException refusal(String what) {
        return new IOException(what + " contains characters that the locale of this process cannot encode (" + LOCALE
                + "); start it with an installed UTF-8 locale, such as LC_ALL=C.UTF-8");
    }

    private static Charset localeCharset() {
        String name = System.getProperty("sun.jnu.encoding", "UTF-8");
        return Charset.isSupported(name) ? Charset.forName(name) : UTF_8;
    }
}
