package io.arewealive.core.node.api;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Refusal;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.leadership.ReservedKeys;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.runtime.publish.KeyWatches;
import io.arewealive.core.runtime.publish.SnapshotHolder;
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
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Implements the key-value store of the public API. Local reads use the published state; writes and linearizable reads
 * pass through the loop.
 */
public final class CoreKeyValue implements KeyValue {

    private static final Duration MAX_WAIT = Duration.ofMinutes(1);

    /** The components from which the key-value API reads. */
    public record Sources(SnapshotHolder snapshots, KeyHistory history, KeyWatches watches, LongSupplier nanos) {}

    private final Sources sources;
    private final CommandSubmitter commands;
    private final boolean isGuarded;

    /**
     * Creates the key-value API for one author.
     *
     * @param isGuarded whether writes to the {@link ReservedKeys}, such as the records of leaderships, locks and jobs,
     *     are refused
     */
    CoreKeyValue(Sources sources, CommandSubmitter commands, boolean isGuarded) {
        this.sources = sources;
        this.commands = commands;
        this.isGuarded = isGuarded;
    }

    @Override
    public CommandId newCommandId() {
        return commands.newCommandId();
    }

    @Override
    public Reading<Optional<KvEntry>> get(String key, Consistency consistency, Duration timeout) {
        KvKeys.requireKey(key);
        Reading<Optional<KvEntry>> reading = consistency == Consistency.LOCAL
                ? local(keys().view().find(key))
                : linear(timeout, (token, left) -> new Input.ReadKey(token, key, left.toNanos()));
        return MaskedReads.of(reading);
    }

    @Override
    public Reading<KvListing> list(
            String directory, String after, int limit, Consistency consistency, Duration timeout) {
        String path = KvKeys.requireDirectory(directory);
        requireLimit(limit);
        if (consistency == Consistency.LOCAL) {
            return local(keys().view().list(path, after, limit));
        }
        return linear(timeout, (token, left) -> new Input.ReadDirectory(token, path, after, limit, left.toNanos()));
    }

    private static void requireLimit(int limit) {
        if (limit < 1 || limit > MAX_RESULTS) {
            throw new IllegalArgumentException("limit " + limit + " must lie between 1 and " + MAX_RESULTS);
        }
    }

    private NodeSnapshot.Keys keys() {
        return sources.snapshots().latest().keys();
    }

    private <T> Reading<T> local(T value) {
        NodeSnapshot.Keys keys = keys();
        var currentAt = keys.freshness().currentAtNanos();
        Optional<Duration> age = currentAt.isPresent()
                ? Optional.of(Duration.ofNanos(Math.max(0, sources.nanos().getAsLong() - currentAt.getAsLong())))
                : Optional.empty();
        return new Reading.Found<>(value, keys.view().totals().revision(), Consistency.LOCAL, age);
    }

    @SuppressWarnings("unchecked") // the loop answers with the requested type
    private <T> Reading<T> linear(Duration timeout, BiFunction<Long, Duration, Input> question) {
        CommandSubmitter.requireTimeout(timeout);
        Duration left = commands.calls().startup().await(timeout);
        return (Reading<T>) commands.calls()
                .ask(
                        Reading.class,
                        left,
                        token -> question.apply(token, left),
                        noReply -> new Reading.NoLeader<>("nothing was read, because " + noReply.message()));
    }

    @Override
    public Outcome write(CommandId commandId, KvWrite write, Duration timeout) {
        Optional<String> reserved = isGuarded ? ReservedKeys.changedBy(write) : Optional.empty();
        if (reserved.isPresent()) {
            return new Outcome.Refused(
                    commandId,
                    Refusal.INVALID,
                    reserved.get()
                            + " is an internal AWA record that decides which node runs exclusive work; programs cannot"
                            + " write it. Choose a key outside " + KvKeys.OWN + ", or use failover()");
        }
        return commands.submit(commandId, new Command.Write(write), timeout);
    }

    @Override
    public KvChanges changes(String prefix, long revision, int limit, Duration wait) throws InterruptedException {
        requireRevision(revision);
        requireLimit(limit);
        if (wait.isNegative() || wait.compareTo(MAX_WAIT) > 0) {
            throw new IllegalArgumentException("wait " + wait.toMillis() + "ms must lie between 0 and 1m");
        }
        return MaskedReads.of(sources.history().since(prefix, revision, limit, wait));
    }

    private static void requireRevision(long revision) {
        if (revision < 0) {
            throw new IllegalArgumentException(
                    "revision " + revision + " must not be negative; 0 requests all changes");
        }
    }

    @Override
    public KvWatch watch(String prefix, long revision, KvListener listener) {
        requireRevision(revision);
        return sources.watches().start(prefix, revision, MaskedReads.of(listener));
    }

    @Override
    public List<KvLease> leases() {
        return keys().view().leases(MAX_RESULTS);
    }

    @Override
    public KvStats stats() {
        NodeSnapshot.Keys keys = keys();
        var totals = keys.view().totals();
        return new KvStats(
                totals.revision(),
                sources.history().floor(),
                totals.keys(),
                totals.bytes(),
                keys.maxBytes(),
                totals.leases(),
                totals.lastLease());
    }
}
