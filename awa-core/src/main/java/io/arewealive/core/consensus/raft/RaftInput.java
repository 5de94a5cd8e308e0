package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** An input of the Raft machine. */
public sealed interface RaftInput {

    /** Time has passed. Required when {@code deadlineNanos()} is reached, harmless at any other time. */
    record Tick() implements RaftInput {}

    /** A message arrived. */
    record Received(NodeId from, RaftMessage message) implements RaftInput {}

    /** All {@code Persist} and {@code PersistSnapshot} effects up to this sequence number are on disk. */
    record Persisted(long sequence) implements RaftInput {}

    /** The disk failed. This node takes no further part until it restarts. */
    record PersistFailed(String reason) implements RaftInput {}

    /**
     * Sets whether this node must neither lead nor campaign, for example because its disk has stalled. The node remains
     * a voter.
     */
    record Ineligible(boolean ineligible) implements RaftInput {}

    /**
     * Append a command if this node is the leader. Answered by {@code Accepted} or {@code Dropped}.
     *
     * @param hasPriority whether the command is accepted even if other commands are rejected as busy
     */
    record Propose(long token, Bytes payload, boolean hasPriority) implements RaftInput {
        /** Creates a proposal without priority. */
        public Propose(long token, Bytes payload) {
            this(token, payload, false);
        }
    }

    /**
     * Start a linearizable read if this node is the leader. Answered by {@code ReadReady} or {@code Dropped}.
     *
     * @param isUrgent whether the voters are asked at once instead of with the next heartbeat
     */
    record Read(long token, boolean isUrgent) implements RaftInput {

        /** Creates an urgent read. */
        public Read(long token) {
            this(token, true);
        }
    }

    /** Change the voters if this node is the leader. Answered by {@code Accepted} or {@code Dropped}. */
    record ChangeVoters(long token, Set<NodeId> voters, QuorumRule rule) implements RaftInput {
        /** Creates a change after which majorities decide. */
        public ChangeVoters(long token, Set<NodeId> voters) {
            this(token, voters, QuorumRule.MAJORITY);
        }

        /** Copies the set. */
        public ChangeVoters {
            voters = Collections.unmodifiableSortedSet(new TreeSet<>(voters));
        }
    }

    /**
     * Permits this node to decide without the other voter of a pair. The permission applies only to a voter set that
     * consists of exactly these two nodes; during a voter change, the other set is unaffected. It is revoked
     * automatically when this node receives any log replication from another node.
     *
     * @param other the node that is not needed
     * @param remoteUpdates the value of {@link RaftView#remoteUpdates} when the permission was granted; the permission
     *     is void if the value has changed
     */
    record Alone(NodeId other, long remoteUpdates) implements RaftInput {}

    /** Revokes the permission to decide alone: decisions need both voters of a pair again. */
    record Together() implements RaftInput {}

    /** Transfer the leadership to this voter. */
    record Transfer(NodeId target) implements RaftInput {}

    /** The failure detector has lost this node or found it again. */
    record Suspect(NodeId node, boolean lost) implements RaftInput {}

    /** The process of a node that the failure detector has lost is known to have exited. */
    record Ended(NodeId node) implements RaftInput {}

    /** The nodes that are reachable now, from which an observer may pull. */
    record Reachable(List<NodeId> nodes) implements RaftInput {
        /** Copies the list. */
        public Reachable {
            nodes = List.copyOf(nodes);
        }
    }

    /** The nodes that an observer prefers to pull from, best first. They must support idle pulls. */
    record Preferred(List<NodeId> nodes) implements RaftInput {

        /** Copies the list. */
        public Preferred {
            nodes = List.copyOf(nodes);
        }
    }

    /** The leader has reported that one of this node's preferred upstream nodes is lost. */
    record UpstreamLost(NodeId node) implements RaftInput {}

    /** A client on this node is waiting for an entry to be applied here, so entries must be pulled without delay. */
    record EntriesAwaited() implements RaftInput {}

    /**
     * This node is about to stop. Its commit index is written to disk, so that the node shows all the data it knew even
     * if it restarts alone.
     */
    record Stopping() implements RaftInput {}

    /** The snapshot of the state machine at this index is durable, so the log before it may be removed. */
    record SnapshotSaved(SnapshotMeta meta) implements RaftInput {}

    /**
     * Sets how this node uses the database.
     *
     * @param storesLog whether a leader copies its log to the database even though the quorum does not include the
     *     database yet
     * @param mayTakeOver whether this node may lead without being a voter, if the database alone is the quorum
     * @param isAlone whether the discovery table has shown no other instance
     * @param mayCompress whether all nodes can read a compressed log
     * @param minTerm the lowest term for a campaign, derived from the clock
     */
    record DatabaseUse(boolean storesLog, boolean mayTakeOver, boolean isAlone, boolean mayCompress, long minTerm)
            implements RaftInput {
        static final DatabaseUse NONE = new DatabaseUse(false, false, false, false, 0);
    }

    /**
     * Tells a leader for how long no other node can begin a new epoch.
     *
     * @param nanos the period that follows each successful write of the head, and of this node's row with a quorum. It
     *     counts from when the write was sent
     * @param rowSentNanos when the latest such write of the row was sent
     */
    record EpochGuard(long nanos, long rowSentNanos) implements RaftInput {
        static final EpochGuard NONE = new EpochGuard(0, Long.MIN_VALUE);
    }

    /** The leader cannot write to the database, but this node can. If this node is a voter, it replaces the leader. */
    record LeaderLostDatabase() implements RaftInput {}

    /**
     * The head row was read from the database.
     *
     * @param head the head; empty if the read failed
     * @param isAbandoned whether no leader uses the database
     * @param sinceNanos when this head was first read
     */
    record DatabaseRead(Optional<LogHead> head, boolean isAbandoned, long sinceNanos) implements RaftInput {}

    /** The answer to {@code WriteDatabase}. */
    record DatabaseWritten(LogWrite.Result result) implements RaftInput {}

    /**
     * The log that belongs to this head was loaded from the database. The loaded snapshot may have no data. Its
     * metadata then only marks where the loaded entries begin: they follow an entry that this node has already
     * committed.
     */
    record DatabaseLoaded(LogHead head, RecoveredState log) implements RaftInput {}

    /** The answer to {@code EncodeSnapshot}. */
    record SnapshotEncoded(SnapshotMeta meta, Bytes data) implements RaftInput {}
}
