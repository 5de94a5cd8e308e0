package io.arewealive.snmp.agent;

import io.arewealive.node.NodeId;
import io.arewealive.snmp.mib.View;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PortUnreachableException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines whether this agent may take over the default port from the process that held it, called the holder. A
 * takeover is allowed only if the holder was an instance of this cluster and has left the cluster. Taking the port from
 * any other process would do harm: a standalone server would fail to restart, and the monitoring system of another
 * cluster would read data from the wrong cluster.
 *
 * <p>To identify the holder, this class sends a query to the port. The cluster's own data is not sufficient, for two
 * reasons. The cluster does not know which nodes share an address, and the holder may stop before this node has joined.
 *
 * <p>Only the agent of an embedded node without {@code awa.snmp.port} answers the query. Other agents drop the query as
 * malformed. The answer contains the holder's node id. It reveals no more than the agent's engine id does, and is no
 * larger than the query.
 */
final class DefaultPortHolder implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(DefaultPortHolder.class);
    private static final int QUESTION = 0x41574170; // "AWAp"
    private static final int ANSWER = 0x41574168; // "AWAh"
    private static final int LENGTH = Integer.BYTES + 2 * Long.BYTES;
    private static final int MAX_UNANSWERED = 10;
    private static final int MAX_ANSWERS_PER_TURN = 32;

    private final DatagramChannel channel;
    private final Supplier<View> views;
    private Optional<NodeId> holder = Optional.empty();
    private Optional<NodeId> knownMember = Optional.empty();
    private List<NodeId> online = List.of();
    private int unanswered;

    private DefaultPortHolder(DatagramChannel channel, Supplier<View> views) {
        this.channel = channel;
        this.views = views;
    }

    /**
     * Sends the first query to the default port on the given local address, without waiting for the answer. Returns
     * empty if the query channel cannot be opened.
     */
    static Optional<DefaultPortHolder> ask(String host, Supplier<View> views) {
        try {
            InetAddress bound = InetAddress.getByName(host);
            InetAddress target = bound.isAnyLocalAddress() ? InetAddress.getLoopbackAddress() : bound;
            var asking = new DefaultPortHolder(connect(target), views);
            asking.send();
            return Optional.of(asking);
        } catch (IOException e) {
            LOG.debug("snmp: the holder of the default port cannot be asked: {}", e.toString());
            return Optional.empty();
        }
    }

    private static DatagramChannel connect(InetAddress local) throws IOException {
        DatagramChannel channel = DatagramChannel.open();
        try {
            channel.bind(new InetSocketAddress(local, 0));
            channel.connect(new InetSocketAddress(local, ListenAddress.DEFAULT_PORT));
            channel.configureBlocking(false);
            return channel;
        } catch (IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    static boolean isQuestion(byte[] message) {
        return message.length == LENGTH && ByteBuffer.wrap(message).getInt() == QUESTION;
    }

    static byte[] answer(NodeId node) {
        return ByteBuffer.allocate(LENGTH)
                .putInt(ANSWER)
                .putLong(node.value().getMostSignificantBits())
                .putLong(node.value().getLeastSignificantBits())
                .array();
    }

    /**
     * Returns true if the last holder of the port was a member of this cluster and has left the cluster.
     *
     * <p>This method also sends a new query to the port, in two cases: the holder is known, or the set of online nodes
     * has changed.
     */
    boolean hasLeft() {
        receive();
        View view = views.get();
        if (unanswered >= MAX_UNANSWERED) {
            holder = Optional.empty(); // forget the holder, because a program that does not answer has the port now
        }
        boolean hasChanged = updateOnline(view);
        // If the holder is unknown, it may be an unrelated program. Query it only when the online nodes have changed.
        if (holder.isPresent() || hasChanged) {
            send();
        }
        return holder.filter(node -> hasLeft(node, view)).isPresent();
    }

    private boolean updateOnline(View view) {
        List<NodeId> before = online;
        online = view.status().nodes().stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .map(NodeStatus::id)
                .toList();
        return !online.equals(before);
    }

    /**
     * Returns true if the given node has left this cluster or was deleted from it.
     *
     * <p>If the node table has no row for the given node, this method searches the change history for the row's
     * deletion. The search is needed for ephemeral nodes, whose rows are deleted after they have left or were lost.
     * Such a row may be deleted before the local node has ever seen it.
     */
    private boolean hasLeft(NodeId node, View view) {
        for (NodeStatus row : view.status().nodes()) {
            if (row.id().equals(node)) {
                knownMember = Optional.of(node);
                return row.state() == NodeState.LEFT;
            }
        }
        return knownMember.equals(Optional.of(node))
                || IntStream.range(0, view.changes().size())
                        .mapToObj(view.changes()::row)
                        .anyMatch(change ->
                                change.nodeId().equals(node) && change.data().isEmpty());
    }

    private void send() {
        try {
            unanswered = Math.min(unanswered + 1, MAX_UNANSWERED);
            channel.write(ByteBuffer.allocate(LENGTH).putInt(0, QUESTION));
        } catch (IOException e) {
            LOG.debug("snmp: asking the holder of the default port failed: {}", e.toString());
        }
    }

    private void receive() {
        ByteBuffer buffer = ByteBuffer.allocate(LENGTH + 1);
        for (int i = 0; i < MAX_ANSWERS_PER_TURN; i++) {
            try {
                int length = channel.read(buffer.clear());
                if (length <= 0) {
                    return;
                }
                if (length == LENGTH && buffer.flip().getInt() == ANSWER) {
                    holder = Optional.of(new NodeId(new UUID(buffer.getLong(), buffer.getLong())));
                    unanswered = 0;
                }
            } catch (PortUnreachableException e) {
                // The port is free, so no other program has replaced the last holder. Keep remembering that holder.
                unanswered = 0;
            } catch (IOException e) {
                LOG.debug("snmp: reading from the holder of the default port failed: {}", e.toString());
                return;
            }
        }
    }

    @Override
    public void close() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("snmp: a channel cannot be closed: {}", e.toString());
        }
    }
}
