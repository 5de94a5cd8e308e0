package io.arewealive.core.settings.sources;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds variable references, such as {@code ${file:PATH}}, in values whose variables have not been replaced yet. */
final class References {

    private static final Pattern ANY = Pattern.compile("(?<!\\$)\\$\\{[^}]*}");
    private static final Pattern FILE = Pattern.compile("(?<!\\$)\\$\\{file:(?:UTF-8:)?([^}]+)}");

    private static final Pattern QUOTED = Pattern.compile("([\"'])(\\$\\{[^}]*})\\1");

    private References() {}

    /**
     * Removes the quotes around a value that consists of a single variable. Such quotes are a common habit from shell
     * scripts, and are not meant to be part of the value.
     */
    static String unquoted(String text) {
        Matcher quoted = QUOTED.matcher(text);
        return quoted.matches() ? quoted.group(2) : text;
    }

    /** Returns whether the text contains a variable. */
    static boolean isIn(String text) {
        return ANY.matcher(text).find();
    }

    /** Returns the files whose content the text refers to. */
    static List<Path> files(String text, Path directory) {
        List<Path> files = new ArrayList<>();
        Matcher matcher = FILE.matcher(text);
        while (matcher.find()) {
            try {
                files.add(directory.resolve(matcher.group(1)));
            } catch (InvalidPathException e) {
                // The invalid path is reported when the file is read.
            }
        }
        return files;
    }

    /** Resolves each relative path in {@code ${file:PATH}} against the directory of the file that contains the text. */
    static String anchored(String text, Path file) {
        return FILE.matcher(text)
                .replaceAll(match -> Matcher.quoteReplacement("${file:" + beside(file, match.group(1)) + "}"));
    }

    static String beside(Path file, String path) {
        try {
            return file.resolveSibling(path).toString();
        } catch (InvalidPathException e) {
            return path;
        }
    }
}
