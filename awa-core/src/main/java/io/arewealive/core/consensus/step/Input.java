package io.arewealive.core.consensus.step;

import io.arewealive.command.CommandId;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.raft.RecoveredState;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeId;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;

/** An event or request for the state machine of the node. */
public sealed interface Input {

    /** Returns true if a healthy node may delay this input and process it together with the next urgent input. */
    default boolean isDeferrable() {
        return false;
    }

    /**
     * A message from another node.
     *
     * @param atNanos when it arrived, by the monotonic clock; it may have been queued since
     */
    record Received(NodeId from, UUID clusterId, long incarnation, long atNanos, Message message) implements Input {

        /** Returns a copy whose message contains no epoch. */
        public Received withoutEpoch() {
            return new Received(from, clusterId, incarnation, atNanos, message.withoutEpoch());
        }

        @Override
        public boolean isDeferrable() {
            Message plain = message.withoutEpoch();
            if (plain instanceof Message.Raft raft) {
                return raft.message() instanceof RaftMessage.AppendReply
                        || (raft.message() instanceof RaftMessage.Pull pull
                                && pull.mode() == RaftMessage.Pull.Mode.IDLE);
            }
            return plain instanceof Message.Heartbeat
                    || plain instanceof LeaseMessage.KeepAlive
                    || plain instanceof RoutedMessage.FromLeader
                    || (plain instanceof RoutedMessage.ToLeader routed && !routed.isUrgent())
                    || (plain instanceof MonitoringMessage.Report report
                            && report.observations().isEmpty());
        }
    }

    /** A frame was rejected or could not be decoded. */
    record Refused(String from, String reason) implements Input {}

    /** The channel's membership changed. */
    record ViewChanged(Set<NodeId> members) implements Input {
        /** Copies the set. */
        public ViewChanged {
            members = Collections.unmodifiableSortedSet(new TreeSet<>(members));
        }
    }

    /**
     * A member of a cluster has answered this node, which either belongs to no cluster or is not in that member's
     * JGroups view.
     */
    record MemberReached(NodeId node) implements Input {}

    /** A node's connection was closed. */
    record ConnectionClosed(NodeId node) implements Input {}

    /** The host of a node is reachable, but no process listens at the node's port. */
    record DialRefused(NodeId node) implements Input {}

    /** The addresses in {@code awa.join} whose host names cannot be resolved at present. */
    record UnresolvedNames(Set<String> addresses) implements Input {
        /** Copies the set. */
        public UnresolvedNames {
            addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        }
    }

    /** The addresses in {@code awa.join} that are known to lead to this node itself. */
    record OwnAddresses(Set<String> addresses) implements Input {
        /** Copies the set. */
        public OwnAddresses {
            addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        }
    }

    /**
     * The node at this address belongs to a cluster with the configured name, while this node belongs to no cluster.
     */
    record ClusterFound(String address) implements Input {}

    /** An unidentified peer has connected to this node, which belongs to no cluster. */
    record ConnectionAccepted() implements Input {}

    /** This node's Paxos promise with the given number is on disk. */
    record PromiseStored(long number) implements Input {}

    /** This node has bootstrapped a cluster, which begins with the state that is now on its disk. */
    record Bootstrapped(UUID clusterId, RecoveredState recovered) implements Input {}

    /** The answer to {@link Effect.FormCluster}: the initial state of the new epoch is on disk. */
    record ClusterFormed(ClusterEntry cluster, RecoveredState recovered) implements Input {}

    /** The answer to {@link Effect.QueryDiscovery}. */
    record DiscoveryAnswered(long request, DiscoveryAnswer answer) implements Input {}

    /** The answer to {@link Effect.QueryLog}. */
    record LogAnswered(long number, LogAnswer answer) implements Input {}

    /** The answer to {@link Effect.EncodeSnapshot}. */
    record SnapshotEncoded(SnapshotMeta meta, Bytes data) implements Input {}

    /** The number of hosts to which an entry of {@code awa.join} resolves at present. */
    record NameResolved(String address, int hosts) implements Input {}

    /**
     * The addresses of an entry of {@code awa.join} that neither refuse connections nor have answered as a node without
     * a cluster. A member of an existing cluster may be running there.
     */
    record UnansweredAddresses(String entry, Set<String> addresses) implements Input {
        /** Copies the set. */
        public UnansweredAddresses {
            addresses = Collections.unmodifiableSortedSet(new TreeSet<>(addresses));
        }
    }

    /** This node now uses the id that was reserved for it. */
    record NodeIdChanged(NodeId id) implements Input {}

    /** Another process uses the id of this node and was connected first. */
    record DuplicateNode(String message) implements Input {}

    /** The log is on disk up to this sequence number. */
    record Persisted(long sequence) implements Input {}

    /** The log of a new epoch is open and empty, and the previous log has been set aside. */
    record EpochBegun(Epoch epoch) implements Input {}

    /** The log cannot be written until the node is restarted. */
    record PersistFailed(String reason) implements Input {}

    /** The log cannot be written at present, most likely because the disk is full. */
    record PersistStalled(String reason) implements Input {}

    /** The log can be written again. */
    record PersistResumed() implements Input {}

    /** A snapshot is on disk. */
    record SnapshotSaved(SnapshotMeta meta) implements Input {}

    /** A snapshot could not be written, so the log is not trimmed and grows. */
    record SnapshotFailed(String reason) implements Input {}

    /**
     * The SQL store was opened.
     *
     * @param stored the log position of its content; empty if the store is damaged
     * @param clusterEvent the number of the last cluster event that the store contains
     */
    record StoreOpened(Optional<Stored> stored, long clusterEvent, String problem) implements Input {}

    /** The SQL store contains everything up to this position. */
    record StoreWritten(Stored stored, long clusterEvent, long localEvent) implements Input {}

    /**
     * The SQL store could not be written.
     *
     * @param rebuild whether its content must be rebuilt; otherwise the write can be retried
     */
    record StoreFailed(String reason, boolean rebuild) implements Input {}

    /**
     * The answer of the tie-breaker to {@link Effect.QueryTieBreaker}.
     *
     * @param request number of the request
     */
    record TieBreakerAnswered(long request, TieBreakerAnswer answer) implements Input {}

    /** The expiration time of the TLS keys that this node uses from now on. */
    record KeysValidUntil(long wallMillis) implements Input {}

    /** The health, release or tags of this node have changed. */
    record Described(NodeDescription description) implements Input {}

    /** A caller on this node submits a command. */
    record Submit(long token, CommandId commandId, String author, Command command, long timeoutNanos)
            implements Input {}

    /** A caller on this node requests a linearizable read of a key. */
    record ReadKey(long token, String key, long timeoutNanos) implements Input {}

    /** A caller on this node requests a linearizable listing of a directory. */
    record ReadDirectory(long token, String directory, String after, int limit, long timeoutNanos) implements Input {}

    /** A caller on this node requests a linearizable copy of the whole state. */
    record Capture(long token, long timeoutNanos) implements Input {}

    /** A caller on this node requests that a snapshot be written now. */
    record TakeSnapshot(long token) implements Input {}

    /** A caller on this node queries the outcome of a command. */
    record QueryOutcome(long token, CommandId commandId) implements Input {}

    /** A caller on this node requests the current status of all nodes. */
    record QueryStatus(long token, long timeoutNanos) implements Input {}

    /** This node is about to stop and leaves gracefully. */
    record Leave(long token, long timeoutNanos) implements Input {}

    /**
     * The position of the SQL store: the last applied log index, and the version and hash of the node table at that
     * index.
     */
    record Stored(long lastApplied, long version, ChangeHash hash) {}
}
