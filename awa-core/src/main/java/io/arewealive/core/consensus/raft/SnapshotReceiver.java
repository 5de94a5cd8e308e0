package io.arewealive.core.consensus.raft;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.node.NodeId;
import java.util.Arrays;
import java.util.Optional;

/**
 * Assembles a snapshot from its parts. All parts of a snapshot come from one sender, because two nodes may encode the
 * same state differently.
 */
final class SnapshotReceiver {

    private static final long GROWTH = 128;

    private final Replica replica;
    private Optional<Partial> partial = Optional.empty();

    SnapshotReceiver(Replica replica) {
        this.replica = replica;
    }

    /** Returns the index of the snapshot that has been partially received from this sender; 0 if there is none. */
    long indexFrom(NodeId sender) {
        return partial.filter(each -> each.from.equals(sender))
                .map(each -> each.meta.index())
                .orElse(0L);
    }

    /** Returns how many bytes of a partial snapshot have been received from this sender. */
    long receivedFrom(NodeId sender) {
        return partial.filter(each -> each.from.equals(sender))
                .map(each -> (long) each.received)
                .orElse(0L);
    }

    /** Adds a part. After the last one, the snapshot is written to disk. */
    void receive(NodeId from, RaftMessage.SnapshotChunk chunk) {
        if (replica.isInstalling() || !isAcceptable(chunk)) {
            return;
        }
        if (!partial.map(each -> each.continues(from, chunk)).orElse(false)) {
            partial = chunk.offset() == 0 ? Optional.of(new Partial(from, chunk)) : Optional.empty();
        }
        partial.ifPresent(each -> each.add(chunk));
        if (partial.map(Partial::isComplete).orElse(false)) {
            Bytes data = Bytes.owning(partial.get().data);
            partial = Optional.empty();
            replica.install(chunk.meta(), data);
        }
    }

    private boolean isAcceptable(RaftMessage.SnapshotChunk chunk) {
        return chunk.meta().index() > replica.commit()
                && chunk.meta().term() <= chunk.term()
                && chunk.total() <= replica.timing.maxSnapshotBytes()
                && chunk.offset() <= chunk.total() - chunk.data().length()
                && (chunk.data().length() > 0 || chunk.total() == 0);
    }

    private static final class Partial {
        private final NodeId from;
        private final SnapshotMeta meta;
        private final int total;
        private byte[] data = new byte[0];
        private int received;

        private Partial(NodeId from, RaftMessage.SnapshotChunk first) {
            this.from = from;
            meta = first.meta();
            total = Math.toIntExact(first.total());
        }

        private boolean continues(NodeId sender, RaftMessage.SnapshotChunk chunk) {
            return from.equals(sender) && meta.equals(chunk.meta()) && total == chunk.total();
        }

        private void add(RaftMessage.SnapshotChunk chunk) {
            if (chunk.offset() == received) {
                int length = chunk.data().length();
                if (data.length - received < length) {
                    // Grow the buffer in large steps, because each copy may cause a full garbage collection.
                    data = Arrays.copyOf(data, (int) Math.min(total, GROWTH * (received + length)));
                }
                System.arraycopy(chunk.data().array(), 0, data, received, length);
                received += length;
            }
        }

        private boolean isComplete() {
            return received == total;
        }
    }
}
