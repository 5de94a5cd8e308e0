package io.arewealive.core.consensus.step;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.node.Node;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** A message between nodes. The surrounding frame contains the sender, its cluster and its incarnation. */
public sealed interface Message
        permits RoutedMessage,
                Message.InEpoch,
                Message.Raft,
                Message.Heartbeat,
                Message.Ping,
                Message.PingReply,
                Message.Join,
                Message.Bootstrap,
                Message.JoinReply,
                Message.Submit,
                Message.SubmitReply,
                Message.ReadIndexRequest,
                Message.ReadIndexReply,
                Message.Request,
                Message.Reply,
                Message.Leaving,
                Message.Left,
                LeaseMessage,
                MonitoringMessage,
                DescriptionMessage {

    /**
     * Returns the first version of the {@link Protocol} that supports this message. The message is not sent to nodes
     * with an earlier version. Only a message that is newer than {@link Protocol#OLDEST_SUPPORTED} overrides this
     * method.
     */
    default int protocol() {
        return Protocol.FIRST;
    }

    /** Wraps a message with the epoch that it belongs to. Messages without this wrapper belong to the first epoch. */
    record InEpoch(Epoch epoch, Message message) implements Message {
        @Override
        public Message withoutEpoch() {
            return message;
        }

        @Override
        public int protocol() {
            return message.protocol();
        }
    }

    /** A message of the Raft protocol. */
    record Raft(RaftMessage message) implements Message {}

    /** The regular heartbeat to the nodes that monitor the sender. */
    record Heartbeat(NodeFacts facts) implements Message {}

    /**
     * Checks whether a node is alive. The receiver replies immediately, and then sends heartbeats to the sender for a
     * few seconds. A negative number also requests the receiver's startup history.
     */
    record Ping(long number) implements Message {

        /** Pings with this number or higher only measure the round-trip time, and do not request heartbeats. */
        public static final long FIRST_MEASUREMENT = 1L << 62;

        /** Returns true if the sender may be monitoring the receiver, and therefore needs its heartbeats. */
        public boolean requestsHeartbeats() {
            return number < FIRST_MEASUREMENT;
        }
    }

    /** The reply to {@link Ping} with the same number. */
    record PingReply(long number, NodeFacts facts, Optional<IncarnationHistory> starts) implements Message {}

    /**
     * A request to join the receiver's cluster, from a node that belongs to no cluster.
     *
     * @param replace whether the sender permanently replaces an offline node with the same name
     * @param needsRow whether the sender has found the cluster's log in its database. That database might be a copy, so
     *     the sender's row must also appear in the cluster's discovery table
     */
    record Join(Node self, boolean replace, boolean needsRow) implements Message {
        /** Creates a request that all versions can read. */
        public Join(Node self, boolean replace) {
            this(self, replace, false);
        }
    }

    /** A message between nodes that bootstrap a cluster together. */
    record Bootstrap(BootstrapMessage message) implements Message {}

    /** The reply to a request to join, or the notification that a node no longer belongs to the cluster. */
    record JoinReply(UUID clusterId, JoinResult result, String message) implements Message {}

    /** Asks the leader to append a command to the log. */
    record Submit(Bytes command) implements Message {}

    /** The reply of the leader to a submitted command. */
    record SubmitReply(CommandId commandId, SubmitResult result) implements Message {}

    /**
     * Asks the leader for the log index that the sender must have applied before it answers a linearizable read that
     * starts now. Answered by {@link ReadIndexReply}.
     */
    record ReadIndexRequest(long number) implements Message {}

    /**
     * The reply to the {@link ReadIndexRequest} with the same number. The index is empty if the replying node is not
     * the leader or has no quorum.
     */
    record ReadIndexReply(long number, OptionalLong index) implements Message {}

    /** A request from a component on one node to its counterpart on another. It bypasses the state machine. */
    record Request(long number, String topic, Bytes body) implements Message {}

    /**
     * The reply to a {@link Request}.
     *
     * @param refusal why the request was refused; empty if it was answered
     */
    record Reply(long number, String refusal, Bytes body) implements Message {}

    /** A voter is about to stop and asks to be removed from the voters. */
    record Leaving() implements Message {}

    /** Announces that the sender has left gracefully. This is the sender's last message. */
    record Left() implements Message {}

    /** Returns the epoch of this message. */
    default Epoch epoch() {
        return Epoch.FIRST;
    }

    /** Returns the message without its epoch. */
    default Message withoutEpoch() {
        return this;
    }

    /** Returns this message, marked as belonging to the given epoch. */
    default Message inEpoch(Epoch epoch) {
        return epoch.equals(Epoch.FIRST) ? withoutEpoch() : new InEpoch(epoch, withoutEpoch());
    }

    /** The outcome of a request to join. Messages contain the names of the constants. */
    enum JoinResult {
        /** The node is in the node table. */
        IN,
        /**
         * A row is reserved for the node under another id, which the message contains. The node must adopt that id and
         * ask again.
         */
        ADOPT,
        /** The node cannot join, and a retry would not help. */
        REFUSED,
        /** The node cannot join at present, because there is no leader or no quorum. */
        LATER,
        /** The node was a member and is no longer admitted. */
        OUT,
        /**
         * The node is a voter that runs on an outdated copy of its data directory. It is never admitted with that copy.
         */
        OLD
    }

    /** The response of the leader to a submitted command. */
    sealed interface SubmitResult {
        /**
         * The command was applied.
         *
         * @param index the index of the command in the log; 0 if that is no longer known
         */
        record Done(Outcome outcome, long index) implements SubmitResult {}

        /**
         * The command was not appended to the log, because this node is not the leader or is overloaded. A retry is
         * safe.
         */
        record NotAppended() implements SubmitResult {}

        /**
         * The command was appended to the log, but the leader has lost its leadership since. The command may still be
         * applied later.
         */
        record LeadershipLost() implements SubmitResult {}
    }
}
