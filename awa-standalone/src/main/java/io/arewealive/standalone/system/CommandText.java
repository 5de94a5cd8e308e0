package io.arewealive.standalone.system;

import io.arewealive.core.base.values.OperatingSystem;
import io.arewealive.core.process.ShellText;
import java.nio.file.Path;

/** Formats the arguments of commands that are printed for the user to copy. */
public final class CommandText {

    private CommandText() {}

    /** Returns a path as one argument, with quotes only if the shell needs them. */
    public static String argument(Path path) {
        String text = path.toString();
        if (OperatingSystem.isWindows()) {
            return text.matches("[\\p{L}\\p{N}_.:~\\\\-]+") ? text : '"' + text + '"';
        }
        return text.matches("[\\p{L}\\p{N}_.:,/@+=-]+") ? text : ShellText.quoted(text);
    }
}
