package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogWrite;

/** A request for the log in the database. */
public sealed interface LogRequest {
    /** Answered by {@link LogAnswer.Done} with whether the head is now that of the write. */
    record Write(LogWrite write) implements LogRequest {}

    /** Answered by {@link LogAnswer.Blocks} with this block, if it exists, and some that precede it. */
    record Read(LogBlock.Key last) implements LogRequest {}

    /** Deletes some of the blocks with lower numbers. Answered by {@link LogAnswer.Done} with whether none is left. */
    record Discard(long firstNeeded) implements LogRequest {}
}
