package io.arewealive.standalone.doctor;

import io.arewealive.core.base.files.BusyFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Checks that the data directory is writable and has enough free space, and measures the time to sync a block to disk.
 */
final class DiskCheck {

    private static final String SUBJECT = "data";
    private static final long WARNING_FREE_BYTES = 1L << 30;
    private static final long MIN_FREE_BYTES = 64L << 20;
    private static final int SYNC_COUNT = 9;
    private static final int BLOCK_BYTES = 512;
    private static final double SLOW_MILLIS = 50;
    private static final double TOO_SLOW_MILLIS = 500;

    private DiskCheck() {}

    static List<Finding> findings(DoctorContext context) {
        Path directory = context.data();
        Path there = existing(directory.toAbsolutePath());
        if (!Files.isDirectory(there)) {
            return List.of(Finding.fail(SUBJECT, there + " is not a directory", "rename it, or set awa.data"));
        }
        try {
            return List.of(space(directory, there), speed(directory, there));
        } catch (IOException e) {
            return List.of(Finding.fail(
                    SUBJECT,
                    directory + " cannot be written by this user (" + e + ")",
                    "run this command as the server's user, make that user the owner of the directory, or repair"
                            + " the disk"));
        }
    }

    private static Path existing(Path directory) {
        Path there = directory;
        while (!Files.exists(there) && there.getParent() != null) {
            there = there.getParent();
        }
        return there;
    }

    private static Finding space(Path directory, Path there) throws IOException {
        long free = Files.getFileStore(there).getUsableSpace();
        String said = directory + ": " + (free >> 20) + " MiB free";
        String remedy = "free some space; a server needs about 100 MiB for the log of a typical cluster, and"
                + " stops writing when the disk is full";
        if (free < MIN_FREE_BYTES) {
            return Finding.fail(SUBJECT, said, remedy);
        }
        return free < WARNING_FREE_BYTES ? Finding.warn(SUBJECT, said, remedy) : Finding.ok(SUBJECT, said);
    }

    private static Finding speed(Path directory, Path there) throws IOException {
        double millis = median(there);
        String said = String.format(
                Locale.ROOT, "%s: syncing a block to disk takes %.1f ms (median of %d)", directory, millis, SYNC_COUNT);
        if (millis >= TOO_SLOW_MILLIS) {
            return Finding.fail(SUBJECT, said, "use a faster disk: every write and every election waits for it");
        }
        return millis >= SLOW_MILLIS
                ? Finding.warn(
                        SUBJECT,
                        said,
                        "every write takes at least that long; check whether other processes" + " are using the disk")
                : Finding.ok(SUBJECT, said);
    }

    private static double median(Path directory) throws IOException {
        Path file = Files.createTempFile(directory, ".doctor-", ".tmp");
        try (var channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            long[] nanos = new long[SYNC_COUNT];
            for (int i = 0; i < SYNC_COUNT; i++) {
                long begin = System.nanoTime();
                channel.write(ByteBuffer.allocate(BLOCK_BYTES));
                channel.force(false);
                nanos[i] = System.nanoTime() - begin;
            }
            Arrays.sort(nanos);
            return nanos[SYNC_COUNT / 2] / 1e6;
        } finally {
            BusyFiles.deleteIfExists(file);
        }
    }
}
