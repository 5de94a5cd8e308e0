package io.arewealive.core.consensus.raft;

import java.util.Map;

/** Inserts blocks, and then replaces the head if it still has the expected revision. A repetition has the same result. */
public record LogWrite(long expectedRevision, LogHead head, Map<LogBlock.Key, LogBlock> blocks) {
    /** The outcome of a write. */
    public enum Result {
        APPLIED,

        /** The head has another revision. */
        CONFLICT,

        /** The write may have been applied, or may still be. */
        UNKNOWN
    }
}
