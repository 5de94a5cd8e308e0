package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * A message between the Raft machines of two nodes. Each contains its sender's term. Any message may be lost,
 * duplicated or reordered.
 */
public sealed interface RaftMessage {

    /** Returns the sender's term when it created the message. */
    long term();

    /**
     * Asks whether the receiver would vote for the sender in the next term. Changes no node's term.
     *
     * @param attempt returned in the reply, so that old replies do not count
     * @param lastIndex the last index of the sender's log
     * @param lastTerm the term of that entry
     */
    record PreVote(long term, long attempt, long lastIndex, long lastTerm) implements RaftMessage {}

    /** The reply to {@link PreVote}. */
    record PreVoteReply(long term, long attempt, boolean granted) implements RaftMessage {}

    /**
     * Requests a vote in this term.
     *
     * @param lastIndex the last index of the sender's log
     * @param lastTerm the term of that entry
     * @param transfer whether the leader itself requested this election
     */
    record Vote(long term, long lastIndex, long lastTerm, boolean transfer) implements RaftMessage {}

    /** The reply to {@link Vote}. A granted vote is on the sender's disk. */
    record VoteReply(long term, boolean granted) implements RaftMessage {}

    /**
     * Carries the leader's entries to a follower. Without entries, the message is a heartbeat.
     *
     * @param round increases whenever the leader needs a new reply from all voters; returned in the reply
     * @param prevIndex the index before the first of {@code entries}; 0 if the message makes no assumption about the
     *     follower's log
     * @param prevTerm the term of that entry
     * @param commit the leader's commit index
     * @param entries in ascending order from {@code prevIndex + 1}
     */
    record Append(long term, long round, long prevIndex, long prevTerm, long commit, List<Entry> entries)
            implements RaftMessage {
        /** Copies the list. */
        public Append {
            entries = List.copyOf(entries);
        }
    }

    /**
     * The positive reply to {@link Append}.
     *
     * @param round the highest round received in this term
     * @param matched the index up to which the follower's log equals the leader's and is on disk
     */
    record AppendReply(long term, long round, long matched) implements RaftMessage {}

    /**
     * The negative reply to {@link Append}: the follower's log does not contain the previous entry, or its term is
     * later.
     *
     * @param round the highest round received in this term
     * @param prevIndex the previous index of the refused message
     * @param hint the index up to which the two logs may be equal
     */
    record AppendRefused(long term, long round, long prevIndex, long hint) implements RaftMessage {}

    /**
     * A part of a snapshot.
     *
     * @param meta the metadata of the whole snapshot
     * @param offset the offset of this part
     * @param total the length of the whole snapshot
     * @param data this part; it is the last one if it reaches {@code total}
     */
    record SnapshotChunk(long term, SnapshotMeta meta, long offset, long total, Bytes data) implements RaftMessage {}

    /**
     * Tells the leader how much of its snapshot has been received.
     *
     * @param index the index of the snapshot
     * @param offset the offset of the next requested part
     * @param installed whether the snapshot is on disk or no longer needed
     */
    record SnapshotReply(long term, long index, long offset, boolean installed) implements RaftMessage {}

    /** Tells the receiver to campaign immediately, because the leader transfers its leadership. */
    record TimeoutNow(long term) implements RaftMessage {}

    /**
     * A long poll for committed entries.
     *
     * @param id returned in the reply
     * @param position the index up to which the sender has all committed entries
     * @param durable the index up to which it has them on disk
     * @param snapshotIndex the index of a partially received snapshot; 0 if there is none
     * @param snapshotOffset the length of the part received
     */
    record Pull(long term, long id, long position, long durable, long snapshotIndex, long snapshotOffset, Mode mode)
            implements RaftMessage {

        /** Creates an eager pull. */
        public Pull(long term, long id, long position, long durable, long snapshotIndex, long snapshotOffset) {
            this(term, id, position, durable, snapshotIndex, snapshotOffset, Mode.EAGER);
        }

        /** When the sender wants a reply. */
        public enum Mode {
            /** Reply as soon as any entry is committed. */
            EAGER,
            /** Routine entries (lease renewals) need not trigger a reply, and the sender waits longer for one. */
            IDLE,
            /**
             * Reply immediately, because the sender does not know yet whether the receiver works. Routine entries may
             * be left out.
             */
            PROBE
        }
    }

    /**
     * The reply to {@link Pull}.
     *
     * @param leader the leader of that term, if known
     * @param leaderAgeNanos how long ago a leader with a quorum was heard; negative if never
     * @param prevIndex the index before the first of {@code entries}
     * @param prevTerm the term of that entry
     * @param commit the sender's commit index
     * @param entries in ascending order from {@code prevIndex + 1}, all committed
     */
    record PullReply(
            long term,
            long id,
            Optional<NodeId> leader,
            long leaderAgeNanos,
            long prevIndex,
            long prevTerm,
            long commit,
            List<Entry> entries)
            implements RaftMessage {
        /** Copies the list. */
        public PullReply {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Tells the leader up to which index an observer has the log on disk. Sent by observers that pull from another
     * node.
     */
    record Position(long term, long durable) implements RaftMessage {}
}
