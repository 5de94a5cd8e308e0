package io.arewealive.core.consensus.step;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.QuorumRule;
import io.arewealive.core.consensus.raft.RaftEffect;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.event.Event;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.Reading;
import io.arewealive.log.SnapshotOutcome;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Severity;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/** An operation that the state machine of the node requests. Effects are executed in order. */
public sealed interface Effect {

    /** Writes to the log. Answered by {@link Input.Persisted} or {@link Input.PersistFailed}. */
    record Persist(RaftEffect.Persist work) implements Effect {}

    /** Writes a received snapshot. Answered like {@link Persist}, in the same sequence. */
    record PersistSnapshot(RaftEffect.PersistSnapshot work) implements Effect {}

    /**
     * Writes a snapshot of this node's state. The supplier encodes the state on demand, and may be called once, on any
     * thread. Answered by {@link Input.SnapshotSaved} or {@link Input.SnapshotFailed}.
     */
    record SaveSnapshot(SnapshotMeta meta, Supplier<Bytes> data) implements Effect {}

    /** Reads a part of this node's snapshot and sends it. */
    record SendSnapshotChunk(RaftEffect.SendSnapshotChunk work) implements Effect {}

    /** Allows the log up to this index to be deleted, because it is no longer needed. */
    record TrimLog(long throughIndex) implements Effect {}

    /** Sends a message to one node. The message may be lost. */
    record Send(NodeId to, Message message) implements Effect {}

    /** Sends a message to all nodes in the JGroups view. */
    record Broadcast(Message message) implements Effect {}

    /** Checks whether a process listens at this address. Answered by {@link Input.DialRefused}, or not at all. */
    record Dial(NodeId node, String host, int port) implements Effect {}

    /** Tells the channel which nodes the failure detector currently considers lost. */
    record SetSuspectedNodes(Set<NodeId> nodes) implements Effect {
        /** Copies the set. */
        public SetSuspectedNodes {
            nodes = Collections.unmodifiableSortedSet(new TreeSet<>(nodes));
        }
    }

    /** Sets the addresses at which the channel finds other nodes. */
    record SetPeers(List<String> addresses) implements Effect {
        /** Copies the list. */
        public SetPeers {
            addresses = List.copyOf(addresses);
        }
    }

    /**
     * Lets the channel reach nodes at their addresses in the node table.
     *
     * @param addresses in the form {@code host:port}; this node is included only if the address in its row differs from
     *     its actual address
     * @param suspendsView whether the channel stops taking part in the JGroups view
     */
    record SetMemberAddresses(Map<NodeId, String> addresses, boolean suspendsView) implements Effect {
        /** Copies the map. */
        public SetMemberAddresses {
            addresses = Collections.unmodifiableMap(new HashMap<>(addresses));
        }
    }

    /** Stores on disk that this node belongs to the given cluster. This completes before any later effect. */
    record JoinedCluster(UUID clusterId) implements Effect {}

    /** Sets the current log aside and opens an empty log for the given epoch. Answered by {@link Input.EpochBegun}. */
    record NewEpoch(Epoch epoch) implements Effect {}

    /**
     * Stores this node's Paxos promise for the bootstrap. Answered by {@link Input.PromiseStored} with the same number
     * when the promise is on disk.
     */
    record StorePromise(long number, BootstrapPromise promise) implements Effect {}

    /** Stores the lineage of the discovery table in the data directory. This completes before any later effect. */
    record StoreLineage(Lineage lineage) implements Effect {}

    /** Writes the initial state of a new cluster with this id to disk. Answered by {@link Input.Bootstrapped}. */
    record Bootstrap(UUID clusterId) implements Effect {}

    /**
     * Starts the given epoch on disk, with this node as the only voter. The epoch continues from {@code storedLog} if
     * it is present, and otherwise from this node's current log. Answered by {@link Input.ClusterFormed}.
     *
     * @param isLossless whether the discovery table shows that this log has every commit of the previous epoch
     */
    record FormCluster(ClusterEntry cluster, QuorumRule rule, Optional<RecoveredState> storedLog, boolean isLossless)
            implements Effect {}

    /** A request to the discovery table. */
    sealed interface DatabaseQuery extends Effect {}

    /** Accesses the log in the database. Answered by {@link Input.LogAnswered}, unless the database hangs. */
    record QueryLog(long number, LogRequest request) implements DatabaseQuery {}

    /**
     * Encodes a snapshot of the state outside the loop. Answered by {@link Input.SnapshotEncoded}, unless encoding
     * fails.
     */
    record EncodeSnapshot(SnapshotMeta meta, Supplier<Bytes> data) implements Effect {}

    /**
     * Changes the discovery table in one transaction, then reads it. Answered by {@link Input.DiscoveryAnswered},
     * unless the database hangs.
     */
    record QueryDiscovery(long request, List<RowChange> changes) implements DatabaseQuery {
        /** Copies the list. */
        public QueryDiscovery {
            changes = List.copyOf(changes);
        }
    }

    /**
     * Reads or writes the tie-breaker record. Answered by {@link Input.TieBreakerAnswered}, but late or not at all if
     * the tie-breaker hangs. At most one request is pending.
     *
     * @param request the number of the request
     * @param clusterId the cluster that the record belongs to
     * @param newRecord the new record, which is written only if the stored record has the preceding number; empty to
     *     read
     */
    record QueryTieBreaker(long request, UUID clusterId, Optional<TieBreakerRecord> newRecord) implements Effect {}

    /** Changes the id of this node, on disk and in the channel. Answered by {@link Input.NodeIdChanged}. */
    record ChangeNodeId(NodeId reserved) implements Effect {}

    /** Marks the data directory as an outdated copy, on which no server may start again. */
    record MarkOutdated(String message) implements Effect {}

    /** Completes the submission of a command, or a query for its outcome. */
    record CommandDone(long token, Outcome outcome) implements Effect {}

    /**
     * Reports the index up to which the log is known to be committed. The index is 0 until this node has caught up with
     * the other nodes.
     */
    record CommittedIndex(long logIndex) implements Effect {}

    /** Completes a read of the key-value store. */
    record ReadDone(long token, Reading<?> reading) implements Effect {}

    /** Notifies watchers about the keys that one log entry has changed. */
    record KeysChanged(List<KvChange> changes) implements Effect {}

    /**
     * Reports that the key-value store was restored from a snapshot, so that earlier changes are unknown on this node.
     */
    record KeysRestored(long revision) implements Effect {}

    /** Completes a request for a snapshot. */
    record SnapshotDone(long token, SnapshotOutcome outcome) implements Effect {}

    /** Completes a request for the status. */
    record StatusDone(long token, ClusterStatus status) implements Effect {}

    /** Completes the request to leave: this node may stop now. */
    record LeaveDone(long token) implements Effect {}

    /** Publishes a snapshot of the state for all other threads. */
    record Publish(NodeSnapshot snapshot) implements Effect {}

    /** Writes a batch to the SQL store. Answered by {@link Input.StoreWritten} or {@link Input.StoreFailed}. */
    record Store(StoreBatch batch, long clusterEvent, long localEvent) implements Effect {}

    /** Rebuilds the content of the SQL store. Answered like {@link Store}. */
    record RebuildStore(StoreImage image, long clusterEvent) implements Effect {}

    /** Publishes an event to the listeners. */
    record PublishEvent(Event event) implements Effect {}

    /** Writes a line to the application log. */
    record LogLine(Severity severity, String text) implements Effect {}
}
