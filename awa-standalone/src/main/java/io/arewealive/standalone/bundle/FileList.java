package io.arewealive.standalone.bundle;

import io.arewealive.core.base.files.FileModes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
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
        List<String> lines = new ArrayList<>();
        add(lines, directory, directory, 0);
        return directory + "\n" + String.join("\n", lines) + "\n";
    }

    /**
     * Adds lines for a file and everything below it. Unlike {@link Files#walk}, continues after an entry that has
     * vanished or is not readable.
     */
    private static void add(List<String> lines, Path directory, Path file, int depth) {
        lines.add(line(directory, file));
        if (depth < MAX_DEPTH && Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
            try (Stream<Path> entries = Files.list(file)) {
                entries.takeWhile(entry -> lines.size() < MAX_FILES)
                        .forEach(entry -> add(lines, directory, entry, depth + 1));
            } catch (IOException | UncheckedIOException e) {
                lines.add(directory.relativize(file) + " (" + e + ")");
            }
        }
    }

    private static String line(Path directory, Path file) {
        try {
            var about = Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
            Set<PosixFilePermission> mode =
                    about.isSymbolicLink() ? EnumSet.allOf(PosixFilePermission.class) : FileModes.of(file);
            return String.format(
                    Locale.ROOT,
                    "%s%s %-8s %12d %s %s",
                    about.isDirectory() ? "d" : "-",
                    PosixFilePermissions.toString(mode),
                    Files.getOwner(file, LinkOption.NOFOLLOW_LINKS).getName(),
                    about.size(),
                    about.lastModifiedTime(),
                    directory.relativize(file));
        } catch (IOException | UnsupportedOperationException e) {
            return directory.relativize(file) + " (" + e + ")";
        }
    }
}
