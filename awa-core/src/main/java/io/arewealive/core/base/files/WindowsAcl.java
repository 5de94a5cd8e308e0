package io.arewealive.core.base.files;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntry;
import java.nio.file.attribute.AclEntryFlag;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.AclEntryType;
import java.nio.file.attribute.AclFileAttributeView;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.UserPrincipal;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Reads and writes the access control lists (ACLs) that Windows has instead of POSIX permissions. */
public final class WindowsAcl {

    /** The security identifiers of SYSTEM, Administrators and OWNER RIGHTS. The first two correspond to root. */
    private static final List<String> TRUSTED = List.of("S-1-5-18", "S-1-5-32-544", "S-1-3-4");

    private WindowsAcl() {}

    private record InitialAcl(String name, List<AclEntry> value) implements FileAttribute<List<AclEntry>> {}

    /** Returns whether the file system of a path has ACLs and no POSIX permissions. */
    public static boolean appliesTo(Path path) {
        Set<String> views = path.getFileSystem().supportedFileAttributeViews();
        return views.contains("acl") && !views.contains("posix");
    }

    /**
     * Returns the users and groups that have a permission on a file, apart from the current user, the system and the
     * administrators.
     */
    public static List<String> othersWith(AclEntryPermission permission, Path file) throws IOException {
        List<AclEntry> entries = view(file).getAcl();
        if (entries.isEmpty()) {
            return List.of("Everyone"); // Java returns an empty list for a file without an ACL, as on FAT
        }
        UserPrincipal self = userOrOwner(file);
        return entries.stream()
                .filter(entry -> entry.type() == AclEntryType.ALLOW
                        && entry.permissions().contains(permission)
                        && !entry.flags().contains(AclEntryFlag.INHERIT_ONLY))
                .map(AclEntry::principal)
                .filter(principal -> !principal.equals(self) && !isTrusted(principal))
                .map(UserPrincipal::getName)
                .distinct()
                .toList();
    }

    /**
     * Returns the command that leaves only the current user in the ACL of a file. It works in cmd and in PowerShell.
     */
    public static String restrictCommand(Path file) {
        return "icacls \"" + file + "\" /reset, then icacls \"" + file + "\" /inheritance:r /grant:r \""
                + account().orElse("USER") + ":F\"";
    }

    /**
     * Returns the attribute that makes a new file private from its creation; empty if the current user cannot be looked
     * up.
     */
    static Optional<FileAttribute<?>> ownerOnly(Path path, boolean isDirectory) {
        return currentUser(path).map(user -> new InitialAcl("acl:acl", fullControl(user, isDirectory)));
    }

    /**
     * Replaces the ACL, including inherited entries, so that only the current user has access. New files in a directory
     * inherit this.
     */
    static void restrict(Path path) throws IOException {
        view(path).setAcl(fullControl(userOrOwner(path), Files.isDirectory(path)));
    }

    private static List<AclEntry> fullControl(UserPrincipal user, boolean isDirectory) {
        return List.of(AclEntry.newBuilder()
                .setType(AclEntryType.ALLOW)
                .setPrincipal(user)
                .setPermissions(EnumSet.allOf(AclEntryPermission.class))
                .setFlags(isDirectory ? Set.of(AclEntryFlag.FILE_INHERIT, AclEntryFlag.DIRECTORY_INHERIT) : Set.of())
                .build());
    }

    /**
     * Returns the current user. If the current user cannot be looked up, returns the file's owner instead. The owner is
     * not always the current user, because the files of an elevated process belong to the group Administrators.
     */
    private static UserPrincipal userOrOwner(Path path) throws IOException {
        Optional<UserPrincipal> user = currentUser(path);
        return user.isPresent() ? user.get() : Files.getOwner(path);
    }

    private static Optional<UserPrincipal> currentUser(Path path) {
        Optional<String> account = account();
        if (account.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    path.getFileSystem().getUserPrincipalLookupService().lookupPrincipalByName(account.get()));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns the account of this process, with its domain. For a service, {@code user.name} is another account. */
    private static Optional<String> account() {
        return ProcessHandle.current().info().user();
    }

    /**
     * Returns true if a principal is one of the trusted system accounts. The check compares hash codes, because the
     * account names depend on the language of Windows, and Java reveals a security identifier only through its hash
     * code.
     */
    private static boolean isTrusted(UserPrincipal principal) {
        return TRUSTED.stream().anyMatch(identifier -> identifier.hashCode() == principal.hashCode());
    }

    private static AclFileAttributeView view(Path path) {
        return Files.getFileAttributeView(path, AclFileAttributeView.class);
    }
}
