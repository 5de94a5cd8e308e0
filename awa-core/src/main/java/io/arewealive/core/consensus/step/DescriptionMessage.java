package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.health.NodeDescription;
import io.arewealive.node.NodeId;
import java.util.List;

/**
 * A message that spreads the {@linkplain NodeDescription descriptions} of nodes. Each node numbers the changes of the
 * descriptions that it knows, and announces the latest number in its {@link NodeFacts}.
 */
public sealed interface DescriptionMessage extends Message {

    @Override
    default int protocol() {
        return Protocol.DESCRIPTIONS;
    }

    /** Writes the binary form, beginning with the number of the variant. */
    void write(WireWriter out);

    /** Requests the descriptions that the receiver has changed after its change number {@code after}. */
    record Fetch(long after) implements DescriptionMessage {
        @Override
        public void write(WireWriter out) {
            out.u8(1).i64(after);
        }
    }

    /** The descriptions that the sender has changed after its change number {@code after}, up to {@code upTo}. */
    record Update(long after, long upTo, List<Published> changed) implements DescriptionMessage {
        /** The number of descriptions in one message. That many descriptions of the maximum size fit into a frame. */
        public static final int MAX_CHANGED = 32;

        /** Copies the list. */
        public Update {
            changed = List.copyOf(changed);
        }

        @Override
        public void write(WireWriter out) {
            out.u8(2).i64(after).i64(upTo).list(changed, (w, each) -> each.write(w));
        }
    }

    /**
     * Reads a message.
     *
     * @throws WireException if the bytes contain no valid message
     */
    static DescriptionMessage read(WireReader in) {
        int number = in.u8();
        return switch (number) {
            case 1 -> new Fetch(in.i64());
            case 2 -> new Update(in.i64(), in.i64(), in.list(Update.MAX_CHANGED, Published::read));
            default -> throw new WireException("unknown number of a description message: " + number);
        };
    }

    /**
     * The description of one process.
     *
     * @param stamp orders the descriptions of one node, also across restarts. It is the node's wall clock in
     *     milliseconds, raised if necessary above any stamp that the node has seen for itself
     */
    record Published(NodeId node, long incarnation, long stamp, NodeDescription description) {
        private static final int MAX_BYTES = 120 * 1024;

        void write(WireWriter out) {
            out.uuid(node.value()).i64(incarnation).i64(stamp).bytes(description.encode());
        }

        static Published read(WireReader in) {
            return new Published(
                    new NodeId(in.uuid()), in.i64(), in.i64(), NodeDescription.decode(in.bytes(MAX_BYTES)));
        }
    }
}
