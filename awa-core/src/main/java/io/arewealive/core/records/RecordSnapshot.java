package io.arewealive.core.records;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.core.consensus.keyvalue.KvView;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * All replicated records at one moment. Records are parsed on first use, and unchanged records are reused from the
 * previous snapshot. Immutable and thread-safe.
 */
public final class RecordSnapshot {

    private final boolean isComplete;
    private final PersistentMap<KvEntry> entries;
    private final PersistentMap<Replaced> replaced;

    /**
     * The values that were computed from earlier snapshots, by record type or class. This snapshot's own values are in
     * {@link #computed}.
     */
    private final Map<Object, Object> known;

    private final Map<Object, Object> computed = new ConcurrentHashMap<>();

    /** The parsed records of one type, and the entries from which they were parsed. */
    private record Parsed<T>(RawRecords<T> raw, PersistentMap<StoredRecord<T>> records) {}

    /**
     * An entry that was bound to a lease, and the change that deleted it or bound the key to another lease.
     *
     * @param entry the former entry
     * @param change the change
     */
    public record Replaced(KvEntry entry, KvChange change) {}

    /**
     * Creates a snapshot.
     *
     * @param entries all entries below {@code awa/}
     * @param replaced the previous entries of leadership keys, by key
     * @param known the values that were computed from earlier snapshots
     */
    RecordSnapshot(
            boolean isComplete,
            PersistentMap<KvEntry> entries,
            PersistentMap<Replaced> replaced,
            Map<Object, Object> known) {
        this.isComplete = isComplete;
        this.entries = entries;
        this.replaced = replaced;
        this.known = known;
    }

    /** Creates a snapshot of a store that does not change while it is read. */
    public static RecordSnapshot of(KvView view) {
        var cache = new RecordCache();
        long now = view.totals().revision();
        cache.begin(view.withPrefix(KvKeys.OWN), now, now);
        return cache.snapshot();
    }

    /**
     * Returns true if this snapshot contains all records as they were at one revision; false if the store was changing
     * while it was read.
     */
    public boolean isComplete() {
        return isComplete;
    }

    /**
     * Returns all records of a type by name, as an immutable map; the same object as before if none of them has
     * changed.
     */
    public <T> PersistentMap<StoredRecord<T>> all(RecordType<T> type) {
        return this.<Parsed<T>>once(
                        type,
                        previous -> read(
                                type,
                                previous.orElseGet(() -> new Parsed<>(RawRecords.none(type), PersistentMap.empty()))))
                .records();
    }

    @SuppressWarnings("unchecked") // each key is used with one type of result
    private <V> V once(Object key, Function<Optional<V>, V> compute) {
        Object found = computed.get(key);
        if (found == null) { // compute without a lock, so that other threads can read other records
            computed.putIfAbsent(key, compute.apply(Optional.ofNullable((V) known.get(key))));
            found = Objects.requireNonNull(computed.get(key));
        }
        return (V) found;
    }

    private <T> Parsed<T> read(RecordType<T> type, Parsed<T> previous) {
        RawRecords<T> raw = raw(type);
        return new Parsed<>(raw, previous.records().with(raw.changedSince(previous.raw()), raw::read));
    }

    /**
     * Returns the records of a type without parsing them, for a reader that does not need every version of every
     * record.
     */
    public <T> RawRecords<T> raw(RecordType<T> type) {
        return new RawRecords<>(type, entries.withPrefix(type.prefix()));
    }

    /** Returns the content of a record; empty if it does not exist or cannot be read. */
    public <T> Optional<T> find(RecordType<T> type, String name) {
        return Optional.ofNullable(all(type).get(name)).flatMap(StoredRecord::record);
    }

    /** Returns the revision at which a record was written; 0 if it does not exist. */
    public long revision(RecordType<?> type, String name) {
        KvEntry entry = entries.get(type.key(name));
        return entry == null ? 0 : entry.revision();
    }

    /** Returns the number of the lease to which a record is bound; 0 if there is none. */
    public long lease(RecordType<?> type, String name) {
        KvEntry entry = entries.get(type.key(name));
        return entry == null ? 0 : entry.lease();
    }

    /** Returns the stored form of a record, by its key. */
    public Optional<KvEntry> entry(String key) {
        return Optional.ofNullable(entries.get(key));
    }

    /** Returns whether there is a record of this type. */
    public boolean hasAny(RecordType<?> type) {
        return !entries.withPrefix(type.prefix()).isEmpty();
    }

    /**
     * Returns the records of previous leadership holders, by key. Contains only the most recent changes that this node
     * has observed.
     */
    public PersistentMap<Replaced> previousHolders() {
        return replaced;
    }

    /**
     * Returns a value that is computed from this snapshot alone. The value is cached and must be immutable.
     *
     * @param type the cache key of the value
     */
    public <V> V derived(Class<V> type, Function<RecordSnapshot, V> compute) {
        return once(type, previous -> compute.apply(this));
    }

    /**
     * Like {@link #derived}, for a value that is cheaper to update than to compute from scratch. The value must not
     * refer to a snapshot.
     *
     * @param update receives the value from an earlier snapshot, if there is one
     */
    public <V> V updated(Class<V> type, Function<Optional<V>, V> update) {
        return once(type, update);
    }

    /** Returns all values that have been computed so far, to be passed to the next snapshot. */
    Map<Object, Object> known() {
        Map<Object, Object> all = new HashMap<>(known);
        all.putAll(computed);
        return all;
    }
}
