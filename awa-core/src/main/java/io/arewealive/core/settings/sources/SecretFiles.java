package io.arewealive.core.settings.sources;

import io.arewealive.core.base.files.WindowsAcl;
import io.arewealive.core.settings.keys.Keys;
import io.arewealive.core.settings.types.ConfigProblems;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.AclEntryPermission;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Checks that other users cannot read files that contain secrets.
 *
 * <p>The mode must be 0600, or 0640 for a file that belongs to root, which is how distribution packages install these
 * files. On Windows, an ACL that grants access to other users causes a warning instead of an error.
 */
public final class SecretFiles {

    private static final String ROOT = "root";
    private static final Set<PosixFilePermission> FORBIDDEN_PERMISSIONS = PosixFilePermissions.fromString("----w-rwx");

    private final Map<Path, Use> files = new LinkedHashMap<>();

    /**
     * The key and origin of the secret setting whose value a file contains. The setting either refers to the file or is
     * defined in the file.
     */
    private record Use(String key, String origin) {}

    public void add(String key, String origin, Path file) {
        files.putIfAbsent(file.toAbsolutePath().normalize(), new Use(key, origin));
    }

    public void check(ConfigProblems problems) {
        files.forEach((file, use) -> {
            try {
                if (WindowsAcl.appliesTo(file)) {
                    checkAcl(file, use, problems);
                    return;
                }
                PosixFileAttributes attributes = Files.readAttributes(file, PosixFileAttributes.class);
                String owner = attributes.owner().getName();
                if (isOpen(attributes.permissions(), owner)) {
                    problems.error(use.key(), use.origin(), describeProblem(file, attributes.permissions(), owner));
                }
            } catch (UnsupportedOperationException | IOException e) {
                // Skip the check. Either the file system has no POSIX permissions, or the file is missing. A missing
                // file is reported when it is read.
            }
        });
    }

    private static void checkAcl(Path file, Use use, ConfigProblems problems) throws IOException {
        List<String> readers = WindowsAcl.othersWith(AclEntryPermission.READ_DATA, file);
        if (!readers.isEmpty()) {
            problems.warn(
                    use.key(),
                    use.origin(),
                    "is secret, and " + String.join(", ", readers) + " can read " + file + ": run "
                            + WindowsAcl.restrictCommand(file) + ", or set " + Keys.ALLOW_READABLE.name() + "=true");
        }
    }

    public static boolean isOpen(Set<PosixFilePermission> mode, String owner) {
        return !Collections.disjoint(mode, FORBIDDEN_PERMISSIONS)
                || (mode.contains(PosixFilePermission.GROUP_READ) && !owner.equals(ROOT));
    }

    private static String describeProblem(Path file, Set<PosixFilePermission> mode, String owner) {
        return "is secret, and other users can access " + file + " (mode " + octal(mode) + ", owner " + owner
                + "): run chmod 600 "
                + file + ", or set " + Keys.ALLOW_READABLE.name()
                + "=true if the mode cannot be changed, as on a read-only mount";
    }

    private static String octal(Set<PosixFilePermission> mode) {
        int bits = 0;
        for (char c : PosixFilePermissions.toString(mode).toCharArray()) {
            bits = bits << 1 | (c == '-' ? 0 : 1);
        }
        return String.format(Locale.ROOT, "%04o", bits);
    }
}
