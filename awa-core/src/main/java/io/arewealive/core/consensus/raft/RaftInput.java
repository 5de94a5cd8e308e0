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

    /** Whether this node must neither lead nor campaign, for example because its disk has stalled. It remains a voter. */
    record Ineligible(boolean ineligible) implements RaftInput {}

    /** Append a command if this node is the leader. Answered by {@code Accepted} or {@code Dropped}. */
    record Propose(long token, Bytes payload) implements RaftInput {}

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
     * This node may decide without the other voter of a pair. The right applies only where exactly these two nodes are the voters; during a
     * change of voters, only to that set. It ends automatically when this node receives anything from the log of another node.
     *
     * @param other the node that is not needed
     * @param remoteUpdates the value of {@link RaftView#remoteUpdates} when the right was granted; the right is void if it has changed
     */
    record Alone(NodeId other, long remoteUpdates) implements RaftInput {}

    /** Decisions need all voters of a pair again. */
    record Together() implements RaftInput {}

    /** Transfer the leadership to this voter. */
    record Transfer(NodeId target) implements RaftInput {}

    /** The failure detector has lost this node or found it again. */
    record Suspect(NodeId node, boolean lost) implements RaftInput {}

    /** The process of a node that the failure detector has lost is known to have ended. */
    record Ended(NodeId node) implements RaftInput {}

    /** The nodes that are reachable now, from which an observer may pull. */
    record Reachable(List<NodeId> nodes) implements RaftInput {
        /** Copies the list. */
        public Reachable {
            nodes = List.copyOf(nodes);
        }
    }

    /** The nodes from which an observer pulls if it can, the best one first. They must support idle pulls. */
    record Preferred(List<NodeId> nodes) implements RaftInput {

        /** Copies the list. */
        public Preferred {
            nodes = List.copyOf(nodes);
        }
    }

    /** A preferred node is lost according to the leader. */
    record UpstreamLost(NodeId node) implements RaftInput {}

    /** A client on this node waits until an entry is applied here, so no entry may be withheld. */
    record EntriesAwaited() implements RaftInput {}

    /** This node is about to stop. Its commit index is written to disk, so that a node that starts alone shows everything it knew. */
    record Stopping() implements RaftInput {}

    /** The snapshot of the state machine at this index is durable, so the log before it may be removed. */
    record SnapshotSaved(SnapshotMeta meta) implements RaftInput {}

    /**
     * How this node uses the database.
     *
     * @param storesLog whether a leader copies its log there although the quorum does not include the database yet
     * @param mayTakeOver whether this node may lead without being a voter, if the database alone decides
     * @param isAlone whether the table has shown no other instance
     * @param mayCompress whether all nodes can read a compressed log
     * @param minTerm the lowest term for a campaign, which follows the clock
     */
    record DatabaseUse(boolean storesLog, boolean mayTakeOver, boolean isAlone, boolean mayCompress, long minTerm)
            implements RaftInput {
        static final DatabaseUse NONE = new DatabaseUse(false, false, false, false, 0);
    }

    /**
     * The database was read.
     *
     * @param head empty if that has failed
     * @param isAbandoned whether no leader uses it
     * @param sinceNanos when this head was first read
     */
    record DatabaseRead(Optional<LogHead> head, boolean isAbandoned, long sinceNanos) implements RaftInput {}

    /** The answer to {@code WriteDatabase}. */
    record DatabaseWritten(LogWrite.Result result) implements RaftInput {}

    /** The log of this head was loaded. If its snapshot has no data, it only marks the committed entry of this node that the entries follow. */
    record DatabaseLoaded(LogHead head, RecoveredState log) implements RaftInput {}

    /** The answer to {@code EncodeSnapshot}. */
    record SnapshotEncoded(SnapshotMeta meta, Bytes data) implements RaftInput {}
}
