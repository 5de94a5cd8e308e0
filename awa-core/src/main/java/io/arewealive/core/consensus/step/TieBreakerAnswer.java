package io.arewealive.core.consensus.step;

import java.util.Optional;

/** The outcome of a request to the tie-breaker. */
public sealed interface TieBreakerAnswer {

    /**
     * The record was read.
     *
     * @param record the record; empty if there is none
     * @param mark identifies the tie-breaker, see {@link TieBreakerPlace}
     * @param highest the record with the highest number that this node's data directory had seen before; empty if there
     *     is none
     */
    record Found(Optional<TieBreakerRecord> record, long mark, Optional<TieBreakerRecord> highest)
            implements TieBreakerAnswer {}

    /** The record was written by this node. */
    record Written() implements TieBreakerAnswer {}

    /** The record was not written, because its number has changed: another node wrote it. */
    record Conflict() implements TieBreakerAnswer {}

    /** The outcome is unknown: the record may have been written, or may still be written later. */
    record Failed(String reason) implements TieBreakerAnswer {}
}
