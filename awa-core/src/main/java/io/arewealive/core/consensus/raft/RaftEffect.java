package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * An effect that the Raft machine requests. The machine itself holds back every message that depends on a write, so the
 * caller may execute effects as they arrive: {@code Persist} and {@code PersistSnapshot} in order on one thread,
 * confirmed by {@code Persisted} in the same order; everything else immediately.
 */
public sealed interface RaftEffect {

    /**
     * Write to disk with a single sync, then confirm with {@code Persisted(sequence)}.
     *
     * @param sequence increases by one with every Persist and PersistSnapshot
     * @param hardState the new term and vote, if they changed
     * @param truncateAfter if present, first remove all entries after this index
     * @param entries the entries to append, in ascending order; may be empty
     * @param commit the current commit index; it is only a hint for the next startup and needs no sync of its own
     */
    record Persist(
            long sequence, Optional<HardState> hardState, OptionalLong truncateAfter, List<Entry> entries, long commit)
            implements RaftEffect {
        /** Copies the list. */
        public Persist {
            entries = List.copyOf(entries);
        }
    }

    /**
     * Write a received snapshot to disk, then confirm with {@code Persisted(sequence)}. The snapshot replaces the log
     * before it.
     *
     * @param dropWholeLog whether the log after the snapshot conflicts with it and must be removed too
     */
    record PersistSnapshot(long sequence, SnapshotMeta meta, Bytes data, boolean dropWholeLog) implements RaftEffect {}

    /** Send a message, which may be lost. */
    record Send(NodeId to, RaftMessage message) implements RaftEffect {}

    /** Read a part of this node's newest snapshot file and send it as {@code RaftMessage.SnapshotChunk}. */
    record SendSnapshotChunk(NodeId to, long term, SnapshotMeta meta, long offset, int maxBytes)
            implements RaftEffect {}

    /** Apply these committed entries of all kinds, in order. */
    record Apply(List<Entry> entries) implements RaftEffect {
        /** Copies the list. */
        public Apply {
            entries = List.copyOf(entries);
        }
    }

    /** Replace the state of the replicated state machine with that of a durable snapshot. */
    record Restore(SnapshotMeta meta, Bytes data) implements RaftEffect {}

    /**
     * A proposal or membership change was appended to this leader's log. It can still be lost, until an entry with this
     * index and term is applied.
     */
    record Accepted(long token, long index, long term) implements RaftEffect {}

    /** A proposal, read or membership change was rejected; nothing was written to a log. */
    record Dropped(long token, Reason reason, Optional<NodeId> leader) implements RaftEffect {
        /** The reason for a rejection. */
        public enum Reason {
            /** This node is not the leader. */
            NOT_LEADER,
            /** The leader lost its quorum while a read was pending. */
            NO_QUORUM,
            /** Too many requests are pending; try again. */
            BUSY,
            /** Another membership change is in progress, or the requested one is not possible. */
            REFUSED
        }
    }

    /** A read may be served from any state that includes this index. */
    record ReadReady(long token, long index) implements RaftEffect {}

    /** The role, term or known leader changed. */
    record RoleChanged(RaftRole role, long term, Optional<NodeId> leader) implements RaftEffect {}

    /** The voters changed. The change is in effect as soon as it is in the log. */
    record MembershipChanged(Membership membership) implements RaftEffect {}

    /**
     * This node has stopped taking part in Raft because its disk failed, or because its log conflicts with another
     * node's log.
     */
    record Halted(String reason) implements RaftEffect {}

    /** Write to the database, then answer with exactly one {@code DatabaseWritten}. */
    record WriteDatabase(LogWrite write) implements RaftEffect {}

    /** Encode a snapshot of the state after the preceding effects, then answer with {@code SnapshotEncoded}. */
    record EncodeSnapshot(SnapshotMeta meta) implements RaftEffect {}
}
