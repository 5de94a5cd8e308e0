package io.arewealive.standalone.bundle;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the files in a directory with mode, owner, size, time and name, but not their contents. */
public final class FileList {

    private static final int MAX_FILES = 5_000;
    private static final int MAX_DEPTH = 6;

    private FileList() {}

    /** Returns one line per file. */
    public static String of(Path directory) {
        if (!Files.isDirectory(directory)) {
            return directory + " is not a directory\n";
        }
        try (Stream<Path> files = Files.walk(directory, MAX_DEPTH)) {
            return files.limit(MAX_FILES)
                    .map(file -> line(directory, file))
                    .collect(Collectors.joining("\n", directory + "\n", "\n"));
        } catch (IOException | UncheckedIOException e) {
            return "not available: " + e + "\n";
        }
    }

    private static String line(Path directory, Path file) {
        try {
            var about = Files.readAttributes(file, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            return String.format(
                    Locale.ROOT,
                    "%s%s %-8s %12d %s %s",
                    about.isDirectory() ? "d" : "-",
                    PosixFilePermissions.toString(about.permissions()),
                    about.owner().getName(),
                    about.size(),
                    about.lastModifiedTime(),
                    directory.relativize(file));
        } catch (IOException | UnsupportedOperationException e) {
            return directory.relativize(file) + " (" + e + ")";
        }
    }
}
