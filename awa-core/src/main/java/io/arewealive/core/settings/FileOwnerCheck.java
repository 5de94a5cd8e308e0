package io.arewealive.core.settings;

import io.arewealive.core.base.files.Ownership;
import io.arewealive.core.base.files.WindowsAcl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;
import java.util.Optional;

/**
 * Checks the owner and permissions of files that determine which commands this node runs, or who may run them. With
 * POSIX permissions, such a file must belong to root or to the user of this process, and must not be world-writable. On
 * Windows, its ACL must not let other users write to it.
 */
public final class FileOwnerCheck {

    private FileOwnerCheck() {}

    /**
     * Returns the reason why a file is not trusted; empty if the file passes the check.
     *
     * @param links whether to check a symbolic link itself or its target
     */
    public static Optional<String> refusal(Path file, LinkOption... links) {
        try {
            if (WindowsAcl.appliesTo(file)) {
                List<String> writers = WindowsAcl.othersWith(AclEntryPermission.WRITE_DATA, file);
                return writers.isEmpty()
                        ? Optional.empty()
                        : Optional.of(file + " can be written by " + String.join(", ", writers) + "; run "
                                + WindowsAcl.restrictCommand(file));
            }
            PosixFileAttributes about = Files.readAttributes(file, PosixFileAttributes.class, links);
            String owner = about.owner().getName();
            String user = Ownership.processUser();
            if (!owner.equals("root") && !owner.equals(user)) {
                return Optional.of(file + " belongs to " + owner + "; it must belong to root or " + user);
            }
            return about.permissions().contains(PosixFilePermission.OTHERS_WRITE)
                    ? Optional.of(file + " can be written by every user; run chmod o-w " + file)
                    : Optional.empty();
        } catch (IOException | UnsupportedOperationException e) {
            return Optional.of("cannot determine the owner of " + file + ": " + e);
        }
    }
}
