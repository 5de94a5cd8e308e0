package io.arewealive.core.consensus.raft;

import java.util.Map;

/** Inserts blocks, and then replaces the head if it still has the expected revision. A repetition has the same result. */
public record LogWrite(long expectedRevision, LogHead head, Map<LogBlock.Key, LogBlock> blocks) {
    /**
     * Returns a request that writes nothing. It counts as applied if the database has this head, and no instance but its owner is registered: another one
     * needs writes to see that there is a leader.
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

        /** The head has another revision. */
        CONFLICT,

        /** The write may have been applied, or may still be. */
        UNKNOWN
    }
}
