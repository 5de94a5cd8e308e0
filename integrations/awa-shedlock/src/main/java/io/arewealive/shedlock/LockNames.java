package io.arewealive.shedlock;

import io.arewealive.failover.Failover;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/** Maps ShedLock names, which may contain any character, to AWA lock names. All instances must use the same mapping. */
final class LockNames {

    private static final int MAX_READABLE_LENGTH = 27;

    private LockNames() {}

    /**
     * Returns a valid lock name unchanged. Any other name is replaced by a sanitized prefix of the name, followed by a
     * hash.
     */
    static String of(String name) {
        if (Failover.isName(name)) {
            return name;
        }
        String readable = name.replaceAll("\\W", "_");
        return readable.substring(0, Math.min(readable.length(), MAX_READABLE_LENGTH)) + "."
                + UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
    }
}
