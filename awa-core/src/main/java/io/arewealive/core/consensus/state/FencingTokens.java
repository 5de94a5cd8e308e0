package io.arewealive.core.consensus.state;

import java.time.Duration;
import java.time.Instant;

/**
 * Calculates where the fencing tokens of a new cluster begin. Tokens increase within a cluster. A cluster that is
 * created later, even with empty disks or from a backup, begins above all tokens granted before, so that resources that
 * compare tokens accept its leaders.
 *
 * <p>Each minute since 2024 corresponds to 2<sup>30</sup> tokens. If the clock is behind the time at which the previous
 * cluster was created, the new cluster grants smaller tokens than the previous cluster did.
 */
public final class FencingTokens {

    private static final long EPOCH_MILLIS =
            Instant.parse("2024-01-01T00:00:00Z").toEpochMilli();
    private static final long MINUTE_MILLIS = Duration.ofMinutes(1).toMillis();
    private static final int MINUTE_SHIFT = 30;

    private FencingTokens() {}

    /** Returns the number above which the tokens of a cluster created at this time begin. */
    public static long floorAt(long wallMillis) {
        long millis = Math.max(0, wallMillis - EPOCH_MILLIS);
        return ((millis / MINUTE_MILLIS) << MINUTE_SHIFT) + ((millis % MINUTE_MILLIS) << MINUTE_SHIFT) / MINUTE_MILLIS;
    }

    /**
     * Returns the lowest Raft term for a leader that the database elects at this time, which is the number of
     * milliseconds since 2024.
     */
    public static long termAt(long wallMillis) {
        return Math.max(0, wallMillis - EPOCH_MILLIS);
    }
}
