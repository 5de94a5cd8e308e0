package io.arewealive.core.base.files;

import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.CopyOption;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Renames and deletes files that another program may have open. Windows refuses both operations while a virus scanner,
 * an indexer or a backup program reads the file, so they are retried there for about five seconds. An interrupt does
 * not cancel the retries.
 */
public final class BusyFiles {

    /** How long an operation is retried. This is shorter than the time after which a node considers its disk hung. */
    private static final Duration TIMEOUT = OperatingSystem.isWindows() ? Duration.ofSeconds(5) : Duration.ZERO;

    private static final Duration PAUSE = Duration.ofMillis(50);

    private BusyFiles() {}

    @FunctionalInterface
    interface Operation<T> {
        T run() throws IOException;
    }

    /** Like {@link Files#move}. */
    public static Path move(Path source, Path target, CopyOption... options) throws IOException {
        return retry(TIMEOUT, () -> Files.move(source, target, options));
    }

    /** Like {@link Files#delete}. */
    public static void delete(Path file) throws IOException {
        retry(TIMEOUT, () -> {
            Files.delete(file);
            return file;
        });
    }

    /** Like {@link Files#deleteIfExists}. */
    public static boolean deleteIfExists(Path file) throws IOException {
        return retry(TIMEOUT, () -> Files.deleteIfExists(file));
    }

    static <T> T retry(Duration timeout, Operation<T> operation) throws IOException {
        long retries = timeout.dividedBy(PAUSE);
        boolean interrupted = false;
        try {
            while (true) {
                try {
                    return operation.run();
                } catch (FileSystemException e) {
                    if (!mayBeBusy(e) || retries-- == 0) {
                        throw e;
                    }
                }
                interrupted |= Thread.interrupted();
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /**
     * Returns true if an error may mean that another program has the file open. The check is broad, because a sharing
     * violation has no exception class of its own, and its message is in the user's language.
     */
    private static boolean mayBeBusy(FileSystemException e) {
        return e instanceof AccessDeniedException || e.getClass() == FileSystemException.class;
    }
}
