package io.arewealive.test;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.core.remedy.SharedTexts;
import io.arewealive.kv.Consistency;
import io.arewealive.kv.KeyValue;
import io.arewealive.kv.KvChanges;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvLease;
import io.arewealive.kv.KvListener;
import io.arewealive.kv.KvListing;
import io.arewealive.kv.KvStats;
import io.arewealive.kv.KvWatch;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.spi.RemedyStyle;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The key-value store of an in-memory node: checks arguments and the quorum, and applies each command at most once.
 * Thread-safe.
 */
final class InMemoryKeyValue implements KeyValue {

    private static final String AUTHOR = "operator";
    private static final String CLOSED = "this node is closed";

    private final NodeContext node;
    private final ChangeHistory history;
    private final Store store;
    private final Map<CommandId, CommandResult> results = new HashMap<>();

    InMemoryKeyValue(NodeContext node, Store store, ChangeHistory history) {
        this.node = node;
        this.store = store;
        this.history = history;
    }

    @Override
    public CommandId newCommandId() {
        return node.attempts.register(CommandId.madeAt(0));
    }

    @Override
    public Reading<Optional<KvEntry>> get(String key, Consistency consistency, Duration timeout) {
        requireNotOwn(KvKeys.requireKey(key));
        return node.read(() -> read(consistency, timeout, () -> store.view().find(key)));
    }

    @Override
    public Reading<KvListing> list(
            String directory, String after, int limit, Consistency consistency, Duration timeout) {
        String path = KvKeys.requireDirectory(directory);
        requireNotOwn(path + "/");
        requireLimit(limit);
        return node.read(() -> read(consistency, timeout, () -> store.view().list(path, after, limit)));
    }

    private <T> Reading<T> read(Consistency consistency, Duration timeout, Supplier<T> query) {
        if (consistency == Consistency.LINEAR) {
            requireTimeout(timeout);
            if (!node.hasQuorum()) {
                return node.isClosed()
                        ? new Reading.NoLeader<>("nothing was read, because " + CLOSED)
                        : new Reading.NoQuorum<>(InMemoryAwa.NO_QUORUM);
            }
        }
        return new Reading.Found<>(query.get(), history.revision(), consistency, Optional.of(node.timeWithoutQuorum()));
    }

    @Override
    public Outcome write(CommandId commandId, KvWrite write, Duration timeout) {
        requireTimeout(timeout);
        List<KvWrite> writes = write instanceof KvWrite.All all ? all.writes() : List.of(write);
        for (KvWrite each : writes) {
            if (each instanceof KvWrite.OfKey ofKey) {
                requireNotOwn(ofKey.key());
            }
        }
        return node.attempts.run(commandId, () -> apply(commandId, write));
    }

    private Outcome apply(CommandId commandId, KvWrite write) {
        return node.compute(() -> {
            if (!node.hasQuorum()) {
                return node.isClosed()
                        ? new Outcome.NoLeader(commandId, "nothing was written, because " + CLOSED)
                        : new Outcome.NoQuorum(commandId, InMemoryAwa.NO_QUORUM);
            }
            boolean isRepeated = results.containsKey(commandId);
            CommandResult result = results.computeIfAbsent(commandId, id -> store.apply(write, AUTHOR));
            return outcome(result, commandId, isRepeated);
        });
    }

    private static Outcome outcome(CommandResult result, CommandId id, boolean isRepeated) {
        String message = SharedTexts.in(RemedyStyle.JAVA_CALLS, result.message());
        return new CommandResult(result.code(), result.number(), result.lease(), message).outcome(id, isRepeated);
    }

    @Override
    public KvChanges changes(String prefix, long revision, int limit, Duration wait) throws InterruptedException {
        requireNotOwn(prefix);
        requireRevision(revision);
        requireLimit(limit);
        if (wait.isNegative() || wait.compareTo(Duration.ofMinutes(1)) > 0) {
            throw new IllegalArgumentException("wait " + wait.toMillis() + "ms must lie between 0 and 1m");
        }
        node.await(
                () -> node.isClosed()
                        || !history.since(prefix, revision, 1).changes().isEmpty(),
                wait);
        return node.read(() -> history.since(prefix, revision, limit));
    }

    @Override
    public KvWatch watch(String prefix, long revision, KvListener listener) {
        requireNotOwn(prefix);
        requireRevision(revision);
        return node.compute(() -> {
            node.requireOpen();
            return history.watch(prefix, revision, listener);
        });
    }

    @Override
    public List<KvLease> leases() {
        return node.read(() -> store.view().leases(MAX_RESULTS));
    }

    @Override
    public KvStats stats() {
        return node.read(() -> {
            KvView.Totals totals = store.view().totals();
            return new KvStats(
                    totals.revision(),
                    0,
                    totals.keys(),
                    totals.bytes(),
                    Store.MAX_BYTES,
                    totals.leases(),
                    node.lastToken());
        });
    }

    static void requireTimeout(Duration timeout) {
        if (timeout.compareTo(Duration.ofMillis(1)) < 0 || timeout.compareTo(Duration.ofMinutes(10)) > 0) {
            throw new IllegalArgumentException("timeout " + timeout.toMillis() + "ms must lie between 1ms and 10m");
        }
    }

    private static void requireNotOwn(String key) {
        if (KvKeys.isOwn(key)) {
            throw InMemoryAwa.unsupported("keys below " + KvKeys.OWN);
        }
    }

    private static void requireLimit(int limit) {
        if (limit < 1 || limit > MAX_RESULTS) {
            throw new IllegalArgumentException("limit " + limit + " must lie between 1 and " + MAX_RESULTS);
        }
    }

    private static void requireRevision(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "revision " + revision + " must not be negative; 0 requests all changes");
        }
    }
}
