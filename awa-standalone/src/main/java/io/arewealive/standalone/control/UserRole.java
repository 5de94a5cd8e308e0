package io.arewealive.standalone.control;

import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Set;

/** The roles of the users of the control port and the JMX port. */
public enum UserRole {
    /** Can run all commands. */
    OPERATOR("rw-------"),
    /** Can only read. */
    MONITOR("rw-r-----");

    private final String mode;

    UserRole(String mode) {
        this.mode = mode;
    }

    /**
     * Returns the role in lowercase. On the control port, this is also the user name and the name of the password file.
     */
    String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    Set<PosixFilePermission> permissions() {
        return PosixFilePermissions.fromString(mode);
    }
}
