package io.arewealive.core.consensus.raft;

import java.util.Map;

/**
 * A write to the database: inserts blocks, and then replaces the head row if it still has the expected revision. The
 * write is idempotent.
 */
public record LogWrite(long expectedRevision, LogHead head, Map<LogBlock.Key, LogBlock> blocks) {
    /**
     * Returns a request that only checks the head and writes nothing. The check succeeds, like an applied write, if the
     * database has this head and the head's owner is the only registered instance. It fails once another instance has
     * registered, because that instance needs real writes to see that there is a leader.
     */
    public static LogWrite checkOf(LogHead head) {
        return new LogWrite(head.revision(), head, Map.of());
    }

    public boolean isCheck() {
        return expectedRevision == head.revision();
    }

    /** The outcome of a write. */
    public enum Result {
        APPLIED,

        /** The write was rejected because the head has a different revision. */
        CONFLICT,

        /** The write may have been applied, or may still be applied later. */
        UNKNOWN
    }
}
