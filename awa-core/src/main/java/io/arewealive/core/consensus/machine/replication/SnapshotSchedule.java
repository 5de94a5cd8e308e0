package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.raft.Entry;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.log.SnapshotOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Decides when a snapshot of this node's state is due: after a number of entries or bytes, or on request. Called from
 * the node's loop only.
 */
final class SnapshotSchedule {

    private static final long RETRY_NANOS = Duration.ofSeconds(30).toNanos();
    /** The approximate size of an entry in the log without its command, in bytes. */
    private static final int ENTRY_OVERHEAD = 32;

    private static final int MAX_REQUESTS = 100;

    /**
     * While a snapshot is being sent to another node, the entry limit is multiplied by this factor, because a new
     * snapshot would restart the transfer.
     */
    private static final int TRANSFER_FACTOR = 10;

    private static final long TRANSFER_GAP_NANOS = Duration.ofSeconds(2).toNanos();

    private final MachineContext context;
    private final List<Long> requested = new ArrayList<>();
    private final List<Long> served = new ArrayList<>();
    private long lastIndex;
    private long durableIndex;
    private long bytes;
    private long transferEndNanos;
    private boolean writing;
    private OptionalLong retryNanos = OptionalLong.empty();

    SnapshotSchedule(MachineContext context) {
        this.context = context;
        this.transferEndNanos = context.nanos();
    }

    /** Restarts the schedule from a durable snapshot at the given index. */
    void begin(long snapshotIndex) {
        lastIndex = snapshotIndex;
        durableIndex = snapshotIndex;
        bytes = 0;
        writing = false;
        requested.addAll(served);
        served.clear();
    }

    void applied(Entry entry) {
        bytes += ENTRY_OVERHEAD + entry.payload().length();
    }

    void chunkSent() {
        transferEndNanos = context.nanos() + TRANSFER_GAP_NANOS;
    }

    void requested(long token) {
        if (requested.size() < MAX_REQUESTS) {
            requested.add(token);
        } else {
            reply(token, "too many requests for a snapshot are pending; try again");
        }
    }

    boolean isDue() {
        if (writing) {
            return false;
        }
        if (!requested.isEmpty()) {
            return true;
        }
        if (retryNanos.isPresent()) {
            return retryNanos.getAsLong() - context.nanos() <= 0;
        }
        var period = context.setup().snapshots();
        long factor = transferEndNanos - context.nanos() > 0 ? TRANSFER_FACTOR : 1;
        return context.raft().applied() - lastIndex >= factor * period.entries() || bytes >= period.bytes();
    }

    /** Records that writing a snapshot has started. */
    void started(long atIndex) {
        writing = true;
        retryNanos = OptionalLong.empty();
        lastIndex = atIndex;
        bytes = 0;
        served.addAll(requested);
        requested.clear();
    }

    /**
     * Answers the pending requests when no snapshot can be taken: either nothing was applied since the last snapshot,
     * or a newer snapshot is being received from another node.
     */
    void notNeeded(long applied) {
        bytes = 0;
        if (applied <= durableIndex) {
            requested.forEach(token -> reply(token, ""));
        } else {
            requested.forEach(token -> reply(token, "a newer snapshot is being installed; try again"));
        }
        requested.clear();
    }

    void saved(long atIndex) {
        writing = false;
        durableIndex = Math.max(durableIndex, atIndex);
        served.forEach(token -> reply(token, ""));
        served.clear();
    }

    void failed(String reason) {
        writing = false;
        retryNanos = OptionalLong.of(context.nanos() + RETRY_NANOS);
        served.forEach(token -> reply(token, reason));
        served.clear();
    }

    private void reply(long token, String problem) {
        context.emit(new Effect.SnapshotDone(token, new SnapshotOutcome(durableIndex, problem)));
    }
}
