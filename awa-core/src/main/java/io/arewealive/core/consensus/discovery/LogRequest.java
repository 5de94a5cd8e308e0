package io.arewealive.core.consensus.discovery;

import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogWrite;

/** A request to read or change the log in the database. */
public sealed interface LogRequest {
    /**
     * Writes to the log. Answered by {@link LogAnswer.Done}, which says whether the database now has the head of this
     * write.
     */
    record Write(LogWrite write) implements LogRequest {}

    /**
     * Reads blocks. Answered by {@link LogAnswer.Blocks} with the given block, if it exists, and some of the blocks
     * before it.
     */
    record Read(LogBlock.Key last) implements LogRequest {}

    /**
     * Deletes some of the blocks with numbers below {@code firstNeeded}. Answered by {@link LogAnswer.Done}, which says
     * whether all of them are gone.
     */
    record Discard(long firstNeeded) implements LogRequest {}
}
