package io.arewealive.core.storage.log;

import io.arewealive.core.base.thread.AsyncLogger;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/** Keeps the other users of a host out of a data directory. The directory's group keeps its permissions. */
public final class DataPermissions {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    /** Unlike the POSIX permissions, this attribute includes the set-group-ID bit, which must be preserved. */
    private static final String MODE = "unix:mode";

    private static final int PERMISSION_BITS = 07777;
    private static final int OTHERS = 07;
    private static final int STICKY = 01000;

    private DataPermissions() {}

    /**
     * Removes the permissions of others from a directory, or logs a warning. The logs are also protected by themselves,
     * because the directory may be a volume that belongs to root. Does nothing on Windows.
     */
    public static void restrict(Path directory) {
        if (!directory.getFileSystem().supportedFileAttributeViews().contains("unix") || !Files.exists(directory)) {
            return;
        }
        try (DirectoryStream<Path> logs = Files.newDirectoryStream(directory, LogDirectories::isLog)) {
            for (Path log : logs) {
                if (Files.isDirectory(log, LinkOption.NOFOLLOW_LINKS)) {
                    excludeOthers(log);
                }
            }
        } catch (IOException | DirectoryIteratorException e) {
            // The directory itself protects its logs, or is reported below.
        }
        try {
            excludeOthers(directory);
        } catch (IOException e) {
            LOG.warn(
                    "other users of this host can access the data directory: {}; make this user its owner, or stop"
                            + " this node, move its files to a private directory, and set awa.data to that directory",
                    e.getMessage());
        }
    }

    private static void excludeOthers(Path directory) throws IOException {
        int mode = (Integer) Files.getAttribute(directory, MODE) & PERMISSION_BITS;
        if ((mode & OTHERS) == 0) {
            return;
        }
        if ((mode & STICKY) != 0) {
            throw new FileSystemException(directory.toString(), null, "it is shared by all users");
        }
        Files.setAttribute(directory, MODE, mode & ~OTHERS);
    }
}
