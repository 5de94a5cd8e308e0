package io.arewealive.core.base.files;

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
                Files.deleteIfExists(entry);
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    /** Syncs a directory, also on an interrupted thread. */
    public static void sync(Path directory) throws IOException {
        sync(directory, System.getProperty("os.name", ""));
    }

    /** Windows cannot open a directory as a file, and keeps names in its journal. */
    static void sync(Path directory, String system) throws IOException {
        if (!system.startsWith("Windows")) {
            try (AsynchronousFileChannel channel = AsynchronousFileChannel.open(directory, StandardOpenOption.READ)) {
                channel.force(true);
            }
        }
    }
}
