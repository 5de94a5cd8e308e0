package io.arewealive.core.consensus.machine.replication;

import io.arewealive.core.consensus.machine.context.MachineContext;
import io.arewealive.core.consensus.machine.context.MachinePart;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeChange;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Copies the replicated state to the database, one batch at a time.
 *
 * <p>Writing to the database is by far the most expensive part of a change. Each batch is therefore delayed slightly to
 * collect more changes, and replies to clients come first. This class only remembers the position of the database, and
 * reads the missing changes from the replicated state. If the state no longer has them, the database is rebuilt.
 *
 * <p>While a node is catching up after startup, writes are postponed for at most 10 s, because they would take half of
 * the CPU time from catching up, and the data would soon be outdated.
 *
 * <p>Called from the node's loop only.
 */
public final class DatabaseUpdates implements MachinePart {

    private static final int ALL = Integer.MAX_VALUE;
    private static final long BATCH_DELAY_NANOS = Duration.ofMillis(100).toNanos();

    /**
     * The longer batch delay for a large cluster, where each step of a rolling update would otherwise cost every node
     * several transactions.
     */
    private static final long LARGE_CLUSTER_DELAY_NANOS = Duration.ofSeconds(10).toNanos();

    private static final long RETRY_NANOS = Duration.ofSeconds(2).toNanos();
    private static final long CATCH_UP_TIMEOUT_NANOS = Duration.ofSeconds(10).toNanos();
    /**
     * The time after which an unanswered request counts as a hang. It exceeds any request to a working database, even
     * the verification of a large one.
     */
    private static final Duration HANG_TIMEOUT = Duration.ofSeconds(60);

    private final MachineContext context;
    private Optional<Input.Stored> stored = Optional.empty();
    private long storedClusterEvent;
    private long storedLocalEvent;
    private boolean opened;
    private boolean busy;
    private boolean rebuild;
    private boolean discardsResult;
    private final long catchUpDeadlineNanos;
    private long retryAtNanos;
    private long batchDueNanos;
    private boolean collecting;
    private Optional<String> problem = Optional.empty();
    private long requestedNanos;

    public DatabaseUpdates(MachineContext context) {
        this.context = context;
        this.retryAtNanos = context.nanos();
        this.catchUpDeadlineNanos = context.nanos() + CATCH_UP_TIMEOUT_NANOS;
        this.requestedNanos = context.clock().activeNanos();
    }

    /** Returns the problem of the database, if there is one. */
    public Optional<String> problem() {
        return problem;
    }

    /** Returns the log index up to which the database contains all changes; 0 while it is not known. */
    long durableIndex() {
        return opened && !busy && !rebuild && isPrefix() && !isBehind()
                ? context.raft().applied()
                : storedIndex();
    }

    private long storedIndex() {
        return stored.map(Input.Stored::lastApplied).orElse(0L);
    }

    /** Schedules a rebuild of the database, because the new epoch may lack changes that the database holds. */
    @Override
    public void resetForEpoch() {
        discardsResult = busy;
        collecting = false;
        stored = Optional.empty();
        storedClusterEvent = 0;
        rebuild = opened;
    }

    public void opened(Input.StoreOpened input) {
        opened = true;
        recovered();
        if (input.stored().isEmpty()) {
            rebuild = true;
            context.localEvents()
                    .add(
                            EventType.DEGRADED,
                            Severity.WARNING,
                            "store",
                            input.problem(),
                            Map.of("problem", input.problem()));
            return;
        }
        stored = input.stored();
        storedClusterEvent = input.clusterEvent();
    }

    public void written(Input.StoreWritten input) {
        busy = false;
        if (discardsResult) {
            discardsResult = false;
            return; // the batch belonged to the previous epoch
        }
        stored = Optional.of(input.stored());
        storedClusterEvent = Math.max(storedClusterEvent, input.clusterEvent());
        storedLocalEvent = Math.max(storedLocalEvent, input.localEvent());
        recovered();
    }

    private void recovered() {
        if (problem.isPresent()) {
            problem = Optional.empty();
            context.localEvents()
                    .add(
                            EventType.DEGRADED,
                            Severity.INFO,
                            "store",
                            "the database works again",
                            Map.of("over", "true"));
        }
    }

    public void failed(String reason, boolean wantsRebuild) {
        busy = false;
        discardsResult = false;
        rebuild |= wantsRebuild;
        retryAtNanos = context.nanos() + RETRY_NANOS;
        failed(reason);
    }

    private void failed(String reason) {
        if (problem.isEmpty()) {
            context.localEvents()
                    .add(
                            EventType.DEGRADED,
                            Severity.WARNING,
                            "store",
                            "the database cannot be written, everything else continues: " + reason,
                            Map.of("problem", reason));
        }
        problem = Optional.of(reason);
    }

    /** Sends missing changes if the database is ready. */
    public void tick() {
        if (isRequestPending()) {
            checkForHang();
        }
        if (isRequestPending()
                || retryAtNanos - context.nanos() > 0
                || !context.member().inCluster()
                || isCatchingUp()) {
            return;
        }
        if (rebuild || !isPrefix()) {
            rebuildAll();
        } else if (!isBehind()) {
            collecting = false;
        } else if (isBatchDue()) {
            collecting = false;
            sendBatch();
        }
    }

    /** Returns whether a request to the database is pending. */
    private boolean isRequestPending() {
        return !opened || busy;
    }

    /**
     * Detects a database that hangs and therefore reports no error. The request is not repeated, because it may still
     * be executed.
     */
    private void checkForHang() {
        if (problem.isEmpty() && context.clock().activeNanos() - requestedNanos >= HANG_TIMEOUT.toNanos()) {
            failed("it was asked to " + (opened ? "write" : "open") + " and has not answered for "
                    + HANG_TIMEOUT.toSeconds() + " s");
        }
    }

    private void request(Effect work) {
        busy = true;
        requestedNanos = context.clock().activeNanos();
        context.emit(work);
    }

    private boolean isCatchingUp() {
        return !context.member().isCaughtUp()
                && !context.member().isLeaving()
                && catchUpDeadlineNanos - context.nanos() > 0;
    }

    private boolean isBatchDue() {
        if (!collecting) {
            collecting = true;
            batchDueNanos = context.nanos()
                    + (context.topology().isLargeCluster() ? LARGE_CLUSTER_DELAY_NANOS : BATCH_DELAY_NANOS);
        }
        return context.member().isLeaving() || batchDueNanos - context.nanos() <= 0;
    }

    private boolean isBehind() {
        return context.state().events().lastNumber() > storedClusterEvent
                || stored.map(Input.Stored::version).orElse(0L)
                        < context.state().table().version()
                || context.localEvents().last() > storedLocalEvent;
    }

    /**
     * Returns true if the node table changes in the database are a prefix of the changes in the replicated state, so
     * that the missing changes can be appended.
     */
    private boolean isPrefix() {
        long version = stored.map(Input.Stored::version).orElse(0L);
        ChangeHash hash = stored.map(Input.Stored::hash).orElse(ChangeHash.EMPTY);
        var table = context.state().table().view();
        if (version > table.version()) {
            return context.raft().applied() < storedIndex();
        }
        if (version == table.version()) {
            return hash.equals(table.hash());
        }
        if (version < table.changes().floor()) {
            return false;
        }
        List<NodeChange> next = table.changes().since(version, 1);
        return next.get(0).previousHash().equals(hash);
    }

    private void sendBatch() {
        var table = context.state().table().view();
        long version = stored.map(Input.Stored::version).orElse(0L);
        if (version > table.version()) {
            return;
        }
        List<Event> events = new ArrayList<>(context.state().events().after(storedClusterEvent));
        events.addAll(context.localEvents().after(storedLocalEvent));
        var batch = new StoreBatch(
                context.raft().applied(),
                table.version(),
                table.hash(),
                table.changes().floor(),
                table.changes().since(version, ALL),
                events);
        request(new Effect.Store(
                batch,
                context.state().events().lastNumber(),
                context.localEvents().last()));
    }

    private void rebuildAll() {
        var table = context.state().table().view();
        var image = new StoreImage(
                context.raft().applied(),
                table.version(),
                table.hash(),
                table.changes().floor(),
                table.nodes(),
                table.changes().since(table.changes().floor(), ALL),
                context.state().events().after(0));
        collecting = false;
        rebuild = false;
        request(new Effect.RebuildStore(image, context.state().events().lastNumber()));
    }

    /** Checks whether the database has to be rebuilt, after a snapshot has replaced the replicated state. */
    void restored() {
        rebuild = opened && !isPrefix();
    }

    @Override
    public long deadlineNanos() {
        if (isRequestPending()) {
            // Set no deadline for detecting a hang, because the node wakes up every second anyway.
            return Long.MAX_VALUE;
        }
        if (isCatchingUp()) {
            return catchUpDeadlineNanos;
        }
        if (retryAtNanos - context.nanos() > 0) {
            return retryAtNanos;
        }
        return collecting ? batchDueNanos : Long.MAX_VALUE;
    }
}
