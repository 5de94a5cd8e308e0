package io.arewealive.core.base.files;

import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.stream.Stream;

/** Operations on directories. */
public final class Directories {

    private Directories() {}

    /** Deletes a directory with everything in it, if it exists. Links are not followed. */
    public static void delete(Path directory) throws IOException {
        if (Files.notExists(directory)) {
            return;
        }
        try (Stream<Path> entries = Files.walk(directory)) {
            for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                BusyFiles.deleteIfExists(entry);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /**
     * Syncs a directory to disk, even on an interrupted thread. Does nothing on Windows, which cannot open a directory
     * and keeps file names in its journal.
     */
    public static void sync(Path directory) throws IOException {
        if (!OperatingSystem.isWindows()) {
            try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}
