package io.arewealive.core.process;

/** Builds commands for a POSIX shell. */
public final class ShellText {
    private ShellText() {}

    /** Quotes a text as a single word. */
    public static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }
}
