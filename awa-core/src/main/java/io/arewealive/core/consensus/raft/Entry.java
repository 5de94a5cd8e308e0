package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;

/**
 * An entry of the replicated log.
 *
 * @param index the position in the log; indexes start at 1 and have no gaps
 * @param term the term of the leader that created the entry
 * @param payload the command for {@link Kind#COMMAND}, an encoded {@code Membership} for {@link Kind#MEMBERSHIP},
 *     otherwise empty
 */
public record Entry(long index, long term, Kind kind, Bytes payload) {

    /** The kind of an entry. */
    public enum Kind {
        /** The first entry of a leader's term, which allows it to commit previous entries. */
        NOOP,
        /** A command for the replicated state machine. */
        COMMAND,
        /** A change of the voters. */
        MEMBERSHIP
    }
}
