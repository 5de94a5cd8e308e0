package io.arewealive.kv;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Repeatable;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * A replicated key-value store for small amounts of shared data, such as configuration. Every node has an identical copy. You can use the
 * store on any node, because the node forwards requests to the Raft leader when necessary.
 *
 * <pre>{@code
 * KeyValue store = awa.keyValue();
 * store.setText("app/db/primary", "db-1").orElseThrow();
 * Optional<String> primary = store.getText("app/db/primary");
 * }</pre>
 *
 * <p>Writes report failures such as a missing quorum in their {@link Outcome}, so always check the result. Reads are linearizable by
 * default: they include every write that was acknowledged before the read began.
 *
 * <p>Keys are paths such as {@code app/db/primary} (see {@link KvKeys}), and values are bytes (see {@link KvValue}). Every key change
 * increases the store's revision by one.
 *
 * <p>Implementations are thread-safe.
 */
public interface KeyValue extends Repeatable {

    /** The default timeout. */
    Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

    /** The maximum number of results of one call. */
    int MAX_RESULTS = 10_000;

    /** Returns the current entry of a key with a linearizable read. */
    default Reading<Optional<KvEntry>> get(String key) {
        return get(key, Consistency.LINEAR, DEFAULT_TIMEOUT);
    }

    /**
     * Returns the entry of a key.
     *
     * @param timeout how long a linearizable read may wait; 1 ms to 10 min. A local read never waits
     * @throws IllegalArgumentException if the key is invalid
     */
    Reading<Optional<KvEntry>> get(String key, Consistency consistency, Duration timeout);

    /**
     * Returns the current value of a key as text, with a linearizable read; see {@link KvValue#text}.
     *
     * @return empty if the key does not exist
     * @throws ReadException if there is no quorum or no leader
     */
    default Optional<String> getText(String key) {
        return get(key).orElseThrow().map(entry -> entry.value().text());
    }

    /**
     * Lists the children of a directory.
     *
     * @param directory a path like a key, or empty for the root
     * @param after the child after which to start; empty for the first
     * @param limit the maximum number of children to return; 1 to {@link #MAX_RESULTS}
     */
    Reading<KvListing> list(String directory, String after, int limit, Consistency consistency, Duration timeout);

    /** Lists the first {@link #MAX_RESULTS} children of a directory with a linearizable read. */
    default Reading<KvListing> list(String directory) {
        return list(directory, "", MAX_RESULTS, Consistency.LINEAR, DEFAULT_TIMEOUT);
    }

    /** Sets a key unconditionally. */
    default Outcome set(String key, KvValue value) {
        return write(newCommandId(), new KvWrite.Set(key, value, 0), DEFAULT_TIMEOUT);
    }

    /** Sets a key unconditionally to the UTF-8 encoding of a text. */
    default Outcome setText(String key, String text) {
        return set(key, KvValue.of(text));
    }

    /**
     * Sets a key if the condition "current value, operator, operand" is true, for example if the current value is less
     * than the operand.
     */
    default Outcome setIf(String key, Operator operator, KvValue operand, KvValue value) {
        return write(newCommandId(), new KvWrite.SetIf(key, operator, operand, value, 0), DEFAULT_TIMEOUT);
    }

    /** Sets a key if it currently has exactly the expected value, or is missing if {@code expected} is empty. */
    default Outcome compareAndSet(String key, Optional<KvValue> expected, KvValue value) {
        return write(newCommandId(), new KvWrite.CompareAndSet(key, expected, value, 0), DEFAULT_TIMEOUT);
    }

    /** Sets a key if it was last written at this revision, or is missing if the revision is 0. */
    default Outcome compareAndSet(String key, long revision, KvValue value) {
        return write(newCommandId(), new KvWrite.SetAtRevision(key, revision, value, 0), DEFAULT_TIMEOUT);
    }

    /** Removes a key. */
    default Outcome unset(String key) {
        return write(newCommandId(), new KvWrite.Unset(key), DEFAULT_TIMEOUT);
    }

    /**
     * Grants a lease, which gives keys a time to live (TTL). {@link Outcome.Done#lease()} returns the lease number,
     * which is also a fencing token.
     */
    default Outcome grant(Duration timeToLive) {
        return write(newCommandId(), new KvWrite.Grant(timeToLive), DEFAULT_TIMEOUT);
    }

    /**
     * Executes a write.
     *
     * @param commandId from {@link #newCommandId}; a retry with the same id is applied at most once
     * @param timeout how long to wait for the outcome; 1 ms to 10 min
     */
    Outcome write(CommandId commandId, KvWrite write, Duration timeout);

    /**
     * Returns the changes after {@code revision} of keys with this prefix, from this node's copy.
     *
     * @param prefix any text; empty for all keys
     * @param revision 0 or more; if it is ahead of this node's revision, the call waits for it
     * @param limit the maximum number of changes to return; 1 to {@link #MAX_RESULTS}
     * @param wait how long to wait for the first change; at most 1 min, zero returns immediately
     * @throws InterruptedException if the thread was interrupted while waiting
     */
    KvChanges changes(String prefix, long revision, int limit, Duration wait) throws InterruptedException;

    /**
     * Notifies a listener of all changes after {@code revision} of keys with this prefix, until the watch or this node
     * is closed.
     */
    KvWatch watch(String prefix, long revision, KvListener listener);

    /** Like {@link #watch(String, long, KvListener)}, but starts after the current revision of this node's copy. */
    default KvWatch watch(String prefix, KvListener listener) {
        return watch(prefix, stats().revision(), listener);
    }

    /** Returns the active leases as known to this node, at most {@link #MAX_RESULTS}. */
    List<KvLease> leases();

    /** Returns statistics of the store as known to this node. */
    KvStats stats();
}
