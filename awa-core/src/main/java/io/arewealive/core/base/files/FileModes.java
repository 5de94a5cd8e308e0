package io.arewealive.core.base.files;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;

/**
 * Applies POSIX permissions on every operating system. On Windows, permissions that deny reading to other users are
 * translated to an ACL that lists only the current user. Files with other permissions keep their inherited ACL. If the
 * volume cannot store the ACL, a warning is logged.
 */
public final class FileModes {

    private static final Set<PosixFilePermission> PRIVATE_DIRECTORY =
            Set.copyOf(PosixFilePermissions.fromString("rwx------"));

    private FileModes() {}

    /**
     * Creates and opens a file in one step, so that the owner of the directory cannot put a link in its place.
     *
     * @throws FileAlreadyExistsException if the file exists
     */
    public static FileChannel createFile(Path file, Set<PosixFilePermission> mode) throws IOException {
        FileChannel channel = FileChannel.open(
                file, Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), initial(file, mode, false));
        restrictOnWindows(file, mode);
        return channel;
    }

    /** Creates a directory that only the current user can access, and its missing parents. */
    public static void createPrivateDirectories(Path directory) throws IOException {
        Files.createDirectories(directory, initial(directory, PRIVATE_DIRECTORY, true));
        restrictOnWindows(directory, PRIVATE_DIRECTORY);
    }

    /** Creates a directory with a random name that only the current user can access. */
    public static Path createPrivateTempDirectory(Path parent, String prefix) throws IOException {
        Path directory = Files.createTempDirectory(parent, prefix, initial(parent, PRIVATE_DIRECTORY, true));
        restrictOnWindows(directory, PRIVATE_DIRECTORY);
        return directory;
    }

    /** Like {@link #createPrivateTempDirectory(Path, String)}, in the directory for temporary files. */
    public static Path createPrivateTempDirectory(String prefix) throws IOException {
        return createPrivateTempDirectory(Path.of(System.getProperty("java.io.tmpdir", "")), prefix);
    }

    /** Sets the permissions of an existing file or directory, regardless of the umask. */
    public static void set(Path path, Set<PosixFilePermission> mode) throws IOException {
        if (isPosix(path)) {
            Files.setPosixFilePermissions(path, mode);
        }
        restrictOnWindows(path, mode);
    }

    /**
     * Returns the permissions of a file. On Windows, they are either {@link PrivateFile#OWNER} or
     * {@link PrivateFile#EVERYONE}.
     */
    public static Set<PosixFilePermission> of(Path file) throws IOException {
        if (!WindowsAcl.appliesTo(file)) {
            return Files.getPosixFilePermissions(file);
        }
        return WindowsAcl.othersWith(AclEntryPermission.READ_DATA, file).isEmpty()
                ? PrivateFile.OWNER
                : PrivateFile.EVERYONE;
    }

    private static FileAttribute<?>[] initial(Path path, Set<PosixFilePermission> mode, boolean isDirectory) {
        if (isPosix(path)) {
            return new FileAttribute<?>[] {PosixFilePermissions.asFileAttribute(mode)};
        }
        return needsAcl(path, mode)
                ? WindowsAcl.ownerOnly(path, isDirectory).stream().toArray(FileAttribute<?>[]::new)
                : new FileAttribute<?>[0];
    }

    /**
     * On Windows, restricts a private file to the current user, and logs a warning if that fails. A new file needs this
     * too, because Windows may add inherited entries to its initial ACL.
     */
    private static void restrictOnWindows(Path path, Set<PosixFilePermission> mode) {
        if (!needsAcl(path, mode)) {
            return;
        }
        String reason;
        try {
            WindowsAcl.restrict(path);
            List<String> readers = WindowsAcl.othersWith(AclEntryPermission.READ_DATA, path);
            if (readers.isEmpty()) {
                return;
            }
            reason = "it remains readable by " + String.join(", ", readers);
        } catch (IOException e) {
            reason = e.toString();
        }
        // Log through System.Logger, because SLF4J is missing when "java -jar awa-core.jar" creates keys.
        System.getLogger("io.arewealive")
                .log(
                        System.Logger.Level.WARNING,
                        path + " cannot be protected from other users: " + reason
                                + "; use a directory on a local NTFS volume");
    }

    private static boolean needsAcl(Path path, Set<PosixFilePermission> mode) {
        return !mode.contains(PosixFilePermission.OTHERS_READ) && WindowsAcl.appliesTo(path);
    }

    private static boolean isPosix(Path path) {
        return path.getFileSystem().supportedFileAttributeViews().contains("posix");
    }
}
