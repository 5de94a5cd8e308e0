package io.arewealive.core.base.files;

import io.arewealive.core.base.values.OperatingSystem;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.UserPrincipal;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Transfers the files that root has created in a directory to the owner of the directory, so that a server that runs as
 * the directory's owner can read them. Has an effect only if this process runs as root and the file system supports
 * owners.
 */
public final class Ownership {

    /** The user who may read and write everything. */
    public static final String ROOT = "root";

    private Ownership() {}

    /** Transfers everything that belongs to root below a directory that only AWA uses. */
    public static void transferToOwner(Path directory) throws IOException {
        transferToOwner(directory, name -> true);
    }

    /** Returns whether the directory belongs to root. */
    public static boolean belongsToRoot(Path directory) {
        return owner(directory).filter(ROOT::equals).isPresent();
    }

    /** Returns the owner of a file or directory; empty if it cannot be determined. */
    public static Optional<String> owner(Path file) {
        try {
            return Optional.of(Files.getOwner(file).getName());
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.empty();
        }
    }

    /**
     * Returns the name of this process's user in the form used for file owners: the numeric id if the user has no entry
     * in the user database.
     */
    public static String processUser() {
        String name = System.getProperty("user.name", "?");
        return name.equals("?") ? owner(Path.of("/proc/self")).orElse(name) : name;
    }

    /** Returns whether this process runs as root. */
    public static boolean isRoot() {
        return !OperatingSystem.isWindows() && ROOT.equals(System.getProperty("user.name"));
    }

    /** Transfers the entries that belong to root and have one of these names, with everything below them. */
    public static void transferToOwner(Path directory, Predicate<String> names) throws IOException {
        if (!isRoot()
                || !directory.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            return;
        }
        PosixFileAttributes about = Files.readAttributes(directory, PosixFileAttributes.class);
        if (about.owner().getName().equals(ROOT)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            if (files instanceof SecureDirectoryStream<Path> open) {
                new OwnershipTransfer(about.owner(), about.group()).transfer(open, names);
            }
        } catch (DirectoryIteratorException e) {
            throw e.getCause();
        }
    }

    /**
     * Changes the owner of files. It works through open directory handles and follows no links, because the directory's
     * owner could otherwise replace an entry with a link to a file that belongs to root.
     *
     * @param user the new owner
     * @param group the new group
     */
    private record OwnershipTransfer(UserPrincipal user, GroupPrincipal group) {

        void transfer(SecureDirectoryStream<Path> directory, Predicate<String> names) throws IOException {
            for (Path entry : directory) {
                Path name = entry.getFileName();
                if (names.test(name.toString())) {
                    try {
                        transfer(directory, name);
                    } catch (NoSuchFileException e) {
                        // skip an entry that a running server has removed in the meantime
                    }
                }
            }
        }

        private void transfer(SecureDirectoryStream<Path> directory, Path name) throws IOException {
            PosixFileAttributeView file =
                    directory.getFileAttributeView(name, PosixFileAttributeView.class, LinkOption.NOFOLLOW_LINKS);
            PosixFileAttributes about = file.readAttributes();
            if (about.isDirectory()) {
                try (SecureDirectoryStream<Path> below =
                        directory.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
                    transfer(below, any -> true);
                }
            }
            boolean isOurs = about.isDirectory() || about.isRegularFile();
            if (isOurs && about.owner().getName().equals(ROOT)) {
                file.setGroup(group);
                file.setOwner(user);
            }
        }
    }
}
