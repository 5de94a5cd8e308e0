package io.arewealive.shedlock;

import io.arewealive.failover.Failover;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Maps the names of ShedLock, which may contain any character, to names of locks. All instances must use the same mapping. */
final class LockNames {

    private static final int MAX_READABLE_LENGTH = 27;

    private LockNames() {}

    /** Returns a valid name unchanged. Of any other name, it returns the beginning and a hash. */
    static String of(String name) {
        if (Failover.isName(name)) {
            return name;
        }
        String readable = name.replaceAll("\\W", "_");
        return readable.substring(0, Math.min(readable.length(), MAX_READABLE_LENGTH)) + "."
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }
}
