package io.arewealive.core.runtime;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.storage.database.UnsafeTableException;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.internal.show.FailureText;
import io.arewealive.node.NodeId;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Reads and writes the discovery table on the single thread {@code awa-discovery}, so that only one connection is used
 * at a time.
 */
public final class DiscoveryCaller implements AutoCloseable {
    private static final AsyncLogger LOG = AsyncLogger.of(DiscoveryCaller.class);
    private static final Duration DEREGISTER_TIMEOUT = Duration.ofMillis(500);

    /**
     * Leaves room for one request of each kind: one for the discovery rows, and one each to write, read and delete the
     * log.
     */
    private static final int MAX_QUEUED = 4;

    private final BlockingCalls<DiscoveryTable> calls;
    private final Mailbox mailbox;
    private final UnaryOperator<String> masking;

    /**
     * Creates a caller for a discovery table.
     *
     * @param masking removes secrets from an error message
     */
    public DiscoveryCaller(
            Threads threads, DiscoveryTable table, Mailbox mailbox, UnaryOperator<String> masking, LongSupplier nanos) {
        this.calls = new BlockingCalls<>(
                threads.factory("awa-discovery-" + threads.node()), MAX_QUEUED, () -> table, unused -> {}, nanos);
        this.mailbox = mailbox;
        this.masking = masking;
    }

    /** Makes a request in the background and sends its result to the mailbox. */
    public void ask(Effect.DatabaseQuery effect) {
        if (effect instanceof Effect.QueryLog query) {
            calls.submit(
                    table -> new Input.LogAnswered(query.number(), answer(table, query.request())), mailbox::result);
        } else if (effect instanceof Effect.QueryDiscovery query) {
            calls.submit(table -> new Input.DiscoveryAnswered(query.request(), answer(table, query)), mailbox::result);
        }
    }

    private LogAnswer answer(DiscoveryTable table, LogRequest request) {
        try {
            return table.execute(request);
        } catch (SQLException | RuntimeException e) {
            // Use only the first line of the error, because further lines can quote stored values.
            return new LogAnswer.Failed(masking.apply(FailureText.firstLine(e)));
        }
    }

    private DiscoveryAnswer answer(DiscoveryTable table, Effect.QueryDiscovery query) {
        try {
            return table.change(query.changes());
        } catch (UnsafeTableException e) {
            return new DiscoveryAnswer.Unsafe(e.problem("discovery"));
        } catch (SQLException | RuntimeException e) {
            return new DiscoveryAnswer.Failed(masking.apply(FailureText.firstLine(e)));
        }
    }

    /**
     * Deletes the entry of a node that has left, if the database answers quickly. Otherwise the Raft leader deletes it
     * later.
     */
    public void deregister(NodeId node, Optional<Instant> workedUntil) throws InterruptedException {
        if (!succeedsQuickly(table -> delete(table, node, workedUntil))) {
            LOG.debug("id={} remains in the table awa_discovery", node);
        }
    }

    /**
     * Marks the entry of a permanent node as inactive. Called when the node stops. The entry may remain active if the
     * database does not answer quickly.
     */
    public void resign(NodeId node) throws InterruptedException {
        if (!succeedsQuickly(table -> resign(table, node))) {
            LOG.debug("id={} remains active in the table awa_discovery", node);
        }
    }

    private boolean succeedsQuickly(Predicate<DiscoveryTable> change) throws InterruptedException {
        var result = new LinkedBlockingQueue<Boolean>(1);
        calls.submit(change::test, result::add);
        return Boolean.TRUE.equals(result.poll(DEREGISTER_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
    }

    private static boolean resign(DiscoveryTable table, NodeId node) {
        try {
            Optional<RowChange> change = InstanceEntry.resignation(table.list(), node);
            return change.isEmpty() || table.change(List.of(change.get())).applied();
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    /**
     * Deletes the row of a node. If it was the last registered node, this method also records the time at which the
     * cluster stopped; no job can have run after that time. A node that has never joined the cluster records no stop
     * time.
     */
    private static boolean delete(DiscoveryTable table, NodeId node, Optional<Instant> workedUntil) {
        try {
            List<DiscoveryRow> rows = table.list();
            Stream<RowChange> own = rows.stream()
                    .filter(row -> row.key().equals(InstanceEntry.keyOf(node)))
                    .map(RowChange::delete);
            Optional<RowChange> outdatedStop =
                    workedUntil.flatMap(time -> ClusterEntry.changeStop(rows, OptionalLong.empty()));
            DiscoveryAnswer.Listed after =
                    table.change(Stream.concat(own, outdatedStop.stream()).toList());
            if (workedUntil.isPresent() && after.rows().stream().noneMatch(InstanceEntry::isStoredIn)) {
                table.change(
                        ClusterEntry.changeStop(
                                        after.rows(),
                                        OptionalLong.of(workedUntil.get().toEpochMilli()))
                                .stream()
                                .toList());
            }
            return after.applied();
        } catch (SQLException | RuntimeException e) {
            return false;
        }
    }

    @Override
    public void close() {
        calls.close();
    }
}
