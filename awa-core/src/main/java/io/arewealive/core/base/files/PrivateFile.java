package io.arewealive.core.base.files;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.UUID;

/**
 * Writes files atomically. They are on disk when the call returns, and their permissions never exceed the given mode;
 * see {@link FileModes}.
 */
public final class PrivateFile {

    /** The mode of a file that only its owner can read. */
    public static final Set<PosixFilePermission> OWNER = Set.copyOf(PosixFilePermissions.fromString("rw-------"));

    /** The mode of a file that all users can read. */
    public static final Set<PosixFilePermission> EVERYONE = Set.copyOf(PosixFilePermissions.fromString("rw-r--r--"));

    private PrivateFile() {}

    /** Creates or replaces a text file. */
    public static void write(Path file, String text, Set<PosixFilePermission> mode) throws IOException {
        write(file, text.getBytes(StandardCharsets.UTF_8), mode);
    }

    /** Creates or replaces a file. */
    public static void write(Path file, byte[] bytes, Set<PosixFilePermission> mode) throws IOException {
        write(file, bytes, mode, true);
    }

    /**
     * Creates a file.
     *
     * @throws FileAlreadyExistsException if it exists, also if another process has created it during this call
     */
    public static void create(Path file, byte[] bytes, Set<PosixFilePermission> mode) throws IOException {
        write(file, bytes, mode, false);
    }

    private static void write(Path file, byte[] bytes, Set<PosixFilePermission> mode, boolean replace)
            throws IOException {
        Path directory = file.toAbsolutePath().getParent();
        if (directory == null) {
            throw new IOException(file + " is not a file");
        }
        Path temporary = directory.resolve("." + file.getFileName() + "." + UUID.randomUUID() + ".tmp");
        try {
            fill(temporary, bytes, mode);
            if (!mode.equals(OWNER)) {
                FileModes.set(temporary, mode);
            }
            move(temporary, file, replace);
        } finally {
            BusyFiles.deleteIfExists(temporary);
        }
        Directories.sync(directory);
    }

    private static void fill(Path file, byte[] bytes, Set<PosixFilePermission> mode) throws IOException {
        try (FileChannel channel = FileModes.createFile(file, mode)) {
            ByteBuffer rest = ByteBuffer.wrap(bytes);
            while (rest.hasRemaining()) {
                channel.write(rest);
            }
            channel.force(true);
        }
    }

    private static void move(Path temporary, Path file, boolean replace) throws IOException {
        if (replace) {
            BusyFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
            return;
        }
        try {
            // Link instead of move: a link fails if the file exists by now, whereas a move would replace it.
            Files.createLink(file, temporary);
        } catch (UnsupportedOperationException e) {
            if (Files.exists(file)) {
                throw new FileAlreadyExistsException(file.toString());
            }
            BusyFiles.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
        }
    }
}
