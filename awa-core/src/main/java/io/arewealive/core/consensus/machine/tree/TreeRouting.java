package io.arewealive.core.consensus.machine.tree;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.RaftMessage;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.consensus.step.MessageCodec;
import io.arewealive.core.consensus.step.MonitoringMessage;
import io.arewealive.core.consensus.step.RoutedMessage;
import io.arewealive.node.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Carries the periodic messages between the observers and the leader over the connections of the {@link PullTree} while
 * the view is suspended, so that the leader needs no connection to most nodes. Each node passes a message to the node
 * from which it pulls the log, and the reply returns on the same path. Called from the node's loop only.
 */
public final class TreeRouting {
    private final MachineContext context;

    /** The node from which this node last pulled log entries. */
    private Optional<NodeId> upstream = Optional.empty();

    /** The path of the message that is being handled; empty if it came directly. */
    private List<NodeId> arrivalPath = List.of();

    /** Handles a message that has reached its destination. */
    public interface Handler {
        void handle(NodeId origin, long incarnation, Message message);
    }

    public TreeRouting(MachineContext context) {
        this.context = context;
    }

    /** Sends a Raft message. The receiver of a pull request is remembered as the next hop toward the leader. */
    public void sendRaft(NodeId to, RaftMessage message) {
        if (message instanceof RaftMessage.Pull) {
            upstream = Optional.of(to);
        }
        var wrapped = new Message.Raft(message);
        if (!(message instanceof RaftMessage.Position && sendUpward(wrapped, false))) {
            context.send(to, wrapped);
        }
    }

    /**
     * Sends a message toward the leader through the tree. Returns false, and sends nothing, if this node has only the
     * direct route to the leader.
     */
    public boolean sendUpward(Message message, boolean isUrgent) {
        Optional<NodeId> next = nextHop();
        next.ifPresent(node -> context.send(
                node,
                new RoutedMessage.ToLeader(
                        List.of(context.self()),
                        context.setup().incarnation(),
                        isUrgent,
                        MessageCodec.encode(message))));
        return next.isPresent();
    }

    /** Returns whether a node is, or is likely to be, on the path to the leader. */
    public boolean mayLeadThrough(NodeId node) {
        return upstream.equals(Optional.of(node)) || context.raft().membership().isVoter(node);
    }

    private Optional<NodeId> nextHop() {
        boolean hasTree = context.topology().isViewSuspended()
                && !context.topology().preferredUpstreams().isEmpty();
        return upstream.filter(node -> hasTree
                && context.versions().isKnown(node)
                && !context.raft().leader().equals(Optional.of(node)));
    }

    /** Replies to the message that is being handled, along the path on which it arrived. */
    public void reply(NodeId to, Message message) {
        if (arrivalPath.isEmpty()) {
            context.send(to, message);
        } else {
            sendDownward(arrivalPath, MessageCodec.encode(message));
        }
    }

    private void sendDownward(List<NodeId> path, Bytes message) {
        int last = path.size() - 1;
        context.send(path.get(last), new RoutedMessage.FromLeader(path.subList(0, last), message));
    }

    /** Forwards a routed message, or passes it to the handler if this node is its destination. */
    public void received(NodeId from, long incarnation, RoutedMessage routed, Handler handler) {
        if (routed instanceof RoutedMessage.ToLeader upward) {
            if (context.isLeader()) {
                deliver(upward, handler);
            } else {
                forward(upward);
            }
        } else if (routed.path().isEmpty()) {
            contentOf(routed)
                    .filter(MonitoringMessage.FactsUpdate.class::isInstance)
                    .ifPresent(message -> handler.handle(from, incarnation, message));
        } else {
            sendDownward(routed.path(), routed.message());
        }
    }

    private void deliver(RoutedMessage.ToLeader upward, Handler handler) {
        NodeId origin = upward.path().get(0);
        if (context.liveness().peer(origin).isPresent()) {
            arrivalPath = upward.path();
            contentOf(upward)
                    .filter(TreeRouting::mayBeRoutedUpward)
                    .ifPresent(message -> handler.handle(origin, upward.incarnation(), message));
            arrivalPath = List.of();
        }
    }

    private static boolean mayBeRoutedUpward(Message message) {
        return message instanceof MonitoringMessage.Report
                || (message instanceof Message.Raft raft && raft.message() instanceof RaftMessage.Position);
    }

    /**
     * Forwards a message to the next hop toward the leader. The message goes directly to the leader if the path would
     * contain a loop or become too long, as when observers pull along the ring.
     */
    private void forward(RoutedMessage.ToLeader upward) {
        List<NodeId> path = new ArrayList<>(upward.path());
        path.add(context.self());
        if (path.size() <= RoutedMessage.MAX_PATH) {
            nextHop()
                    .filter(node -> path.size() < RoutedMessage.MAX_PATH && !path.contains(node))
                    .or(context::leader)
                    .ifPresent(node -> context.send(
                            node,
                            new RoutedMessage.ToLeader(
                                    path, upward.incarnation(), upward.isUrgent(), upward.message())));
        }
    }

    private static Optional<Message> contentOf(RoutedMessage routed) {
        try {
            return Optional.of(MessageCodec.decode(routed.message()));
        } catch (WireException e) {
            return Optional.empty(); // treat an unreadable message as lost
        }
    }
}
