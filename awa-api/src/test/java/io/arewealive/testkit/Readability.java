package io.arewealive.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.nio.file.attribute.UserPrincipal;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.condition.OS;

/** Sets and tests who can read a file, with POSIX permissions or with an ACL of Windows. */
public final class Readability {

    private static final Set<AclEntryPermission> READ = EnumSet.of(
            AclEntryPermission.READ_DATA,
            AclEntryPermission.READ_ATTRIBUTES,
            AclEntryPermission.READ_NAMED_ATTRS,
            AclEntryPermission.READ_ACL,
            AclEntryPermission.SYNCHRONIZE);

    private Readability() {}

    /** Hides a file from other users, as a file with secrets requires. */
    public static Path hide(Path file) {
        try {
            if (OS.WINDOWS.isCurrentOs()) {
                acl(file).setAcl(List.of(allow(Files.getOwner(file), EnumSet.allOf(AclEntryPermission.class), file)));
            } else {
                Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
            }
            return file;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Lets all users read a file or directory. On Windows, new files in the directory inherit this. */
    public static void share(Path path) throws IOException {
        if (OS.WINDOWS.isCurrentOs()) {
            List<AclEntry> entries = new ArrayList<>(acl(path).getAcl());
            entries.add(allow(everyone(path), READ, path));
            acl(path).setAcl(entries);
        } else {
            Files.setPosixFilePermissions(
                    path, PosixFilePermissions.fromString(Files.isDirectory(path) ? "rwxr-xr-x" : "rw-r--r--"));
        }
    }

    /** Returns whether all users can read a file or directory. */
    public static boolean isShared(Path path) throws IOException {
        if (!OS.WINDOWS.isCurrentOs()) {
            return Files.getPosixFilePermissions(path).contains(PosixFilePermission.OTHERS_READ);
        }
        UserPrincipal everyone = everyone(path);
        return acl(path).getAcl().stream()
                .anyMatch(entry -> entry.principal().equals(everyone)
                        && entry.permissions().contains(AclEntryPermission.READ_DATA));
    }

    private static AclEntry allow(UserPrincipal principal, Set<AclEntryPermission> permissions, Path path) {
        return AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(principal)
                .setPermissions(permissions)
                .setFlags(Files.isDirectory(path) ? Set.of(AclEntryFlag.FILE_INHERIT) : Set.of())
                .build();
    }

    private static UserPrincipal everyone(Path path) throws IOException {
        return path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByGroupName("Everyone");
    }

    private static AclFileAttributeView acl(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }
}
