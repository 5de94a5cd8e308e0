package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.LogBlock;
import java.util.Map;

/** The outcome of a {@link LogRequest}. */
public sealed interface LogAnswer {
    /**
     * The database has processed a write or a deletion. {@code isComplete} says whether the write was applied, or
     * whether all blocks were deleted.
     */
    record Done(boolean isComplete) implements LogAnswer {}

    /** The blocks that were read. */
    record Blocks(Map<LogBlock.Key, LogBlock> blocks) implements LogAnswer {}

    /** The outcome is unknown. */
    record Failed(String reason) implements LogAnswer {}
}
