package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.node.NodeId;
import java.util.List;

/** A message between an observer and the leader that other nodes forward without decoding it. */
public sealed interface RoutedMessage extends Message {
    /** The maximum number of nodes in a path. */
    int MAX_PATH = 8;

    /** Returns the route: the observer first, followed by the nodes between the observer and the receiver. */
    List<NodeId> path();

    /** Returns the encoded message. */
    Bytes message();

    /** Writes the binary form, beginning with the number of the variant. */
    void write(WireWriter out);

    /**
     * A message from an observer to the leader.
     *
     * @param incarnation the incarnation of the observer
     * @param isUrgent whether a node must forward the message immediately instead of waiting for its next step
     */
    record ToLeader(List<NodeId> path, long incarnation, boolean isUrgent, Bytes message) implements RoutedMessage {
        /** Copies the list. */
        public ToLeader {
            path = List.copyOf(path);
        }

        @Override
        public void write(WireWriter out) {
            writePath(out.u8(1), path);
            out.i64(incarnation).bool(isUrgent).bytes(message);
        }
    }

    /** The leader's reply. Its path is empty when it reaches the observer. */
    record FromLeader(List<NodeId> path, Bytes message) implements RoutedMessage {
        /** Copies the list. */
        public FromLeader {
            path = List.copyOf(path);
        }

        @Override
        public void write(WireWriter out) {
            writePath(out.u8(2), path);
            out.bytes(message);
        }
    }

    /**
     * Reads a message.
     *
     * @throws WireException if the bytes contain no valid message
     */
    static RoutedMessage read(WireReader in) {
        int number = in.u8();
        List<NodeId> path = in.list(MAX_PATH, each -> new NodeId(each.uuid()));
        if (number == 1 && path.isEmpty()) {
            throw new WireException("a message to the leader does not name its sender");
        }
        return switch (number) {
            case 1 -> new ToLeader(path, in.i64(), in.bool(), in.bytes(CommandLimits.MAX_BYTES));
            case 2 -> new FromLeader(path, in.bytes(CommandLimits.MAX_BYTES));
            default -> throw new WireException("unknown number of a routed message: " + number);
        };
    }

    private static void writePath(WireWriter out, List<NodeId> path) {
        out.list(path, (w, node) -> w.uuid(node.value()));
    }
}
