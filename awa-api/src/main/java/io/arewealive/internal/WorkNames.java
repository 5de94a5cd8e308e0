package io.arewealive.internal;

import io.arewealive.failover.Failover;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/** Checks the names of leaderships, jobs, drivers and locks. */
public final class WorkNames {
    private static final int MAX_LOCK_BYTES = 255;

    private WorkNames() {}

    /** Returns the name of a leadership, job or driver if it is valid, and throws {@link IllegalArgumentException} otherwise. */
    public static String require(String name) {
        if (!Failover.isName(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("\"" + name + "\" is not a valid name: use 1 to 64 letters, digits,"
                    + " '.', '_' and '-', not beginning with '-', and not '.' or '..'");
        }
        return name;
    }

    /** The same for a lock, whose name often contains the key of an entity. */
    public static String requireOfLock(String name) {
        if (!Objects.requireNonNull(name, "name").matches("(?!-|\\.{1,2}$)[^/\\p{Z}\\p{Cc}\\p{Cs}]+")
                || name.getBytes(StandardCharsets.UTF_8).length > MAX_LOCK_BYTES) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid name of a lock: use 1 to " + MAX_LOCK_BYTES
                            + " bytes without '/', spaces and control characters, not beginning with '-', and not '.' or '..'");
        }
        return name;
    }
}
