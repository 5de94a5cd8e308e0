package io.arewealive.internal;

import io.arewealive.failover.Failover;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Pattern;

/** Validates the names of leaderships, jobs, hooks (drivers) and locks. */
public final class WorkNames {
    /** Describes the valid names of leaderships and hooks. */
    public static final String RULE =
            "use 1 to 64 letters, digits, '.', '_' and '-', not beginning with '-', and not '.' or '..'";

    private static final int MAX_LOCK_BYTES = 255;
    private static final Pattern LOCK = Pattern.compile("(?!-|\\.{1,2}$)[^/\\p{Z}\\p{Cc}\\p{Cs}]+");

    private WorkNames() {}

    /**
     * Returns the name of a leadership or hook if it is valid, and throws {@link IllegalArgumentException} otherwise.
     */
    public static String require(String name) {
        if (!Failover.isName(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("\"" + name + "\" is not a valid name: " + RULE);
        }
        return name;
    }

    /**
     * Like {@link #require}, but for a job name, which may also contain {@code :}, for example before a tenant name.
     */
    public static String requireOfJob(String name) {
        if (!Failover.isName(Objects.requireNonNull(name, "name").replace(':', '_'))) {
            throw new IllegalArgumentException(
                    "\"" + name + "\" is not a valid name: " + RULE + "; a job name may also contain ':'");
        }
        return name;
    }

    /**
     * Like {@link #require}, but for a lock name. Lock names have looser rules, because they often contain the key of
     * an entity.
     */
    public static String requireOfLock(String name) {
        if (!isOfLock(Objects.requireNonNull(name, "name"))) {
            throw new IllegalArgumentException("\"" + name + "\" is not a valid lock name: use 1 to " + MAX_LOCK_BYTES
                    + " bytes without '/', spaces and control characters, not beginning with '-', and not '.' or '..'");
        }
        return name;
    }

    /** Returns whether a lock can have this name. */
    public static boolean isOfLock(String name) {
        return LOCK.matcher(name).matches() && name.getBytes(StandardCharsets.UTF_8).length <= MAX_LOCK_BYTES;
    }
}
