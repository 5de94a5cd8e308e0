package io.arewealive.core.records;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.records.RecordSnapshot.Replaced;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvEntry;
import io.arewealive.kv.KvKeys;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/**
 * A cache of the replicated records. The records are read once, and then updated with every change of the store. The
 * cache is complete once it has applied all changes up to the store's revision at the end of that initial read. Not
 * thread-safe.
 */
public final class RecordCache {

    private static final int MAX_REPLACED = 1_000;
    private static final String LEADERSHIPS = KvKeys.OWN + KvState.LEADERSHIPS;

    /** The changes since the last snapshot; empty for a deleted key. */
    private Map<String, Optional<KvEntry>> changes = new HashMap<>();

    /** The keys of {@link #replaced}, the oldest first. */
    private final Queue<String> replacedKeys = new ArrayDeque<>();

    private PersistentMap<KvEntry> entries = PersistentMap.empty();
    private PersistentMap<Replaced> replaced = PersistentMap.empty();
    private Optional<RecordSnapshot> last = Optional.empty();
    private long revision;
    private long completeRevision;

    /**
     * Replaces the content.
     *
     * @param all all entries below {@code awa/}, read while the store may have changed
     * @param from the revision of the store before the first entry was read; later changes follow through
     *     {@link #changed}
     * @param upTo the revision of the store after the last entry was read
     */
    public void begin(Collection<KvEntry> all, long from, long upTo) {
        entries = PersistentMap.empty();
        replaced = PersistentMap.empty();
        replacedKeys.clear();
        changes.clear();
        all.forEach(entry -> changes.put(entry.key(), Optional.of(entry)));
        revision = from;
        completeRevision = upTo;
        last = Optional.empty();
    }

    /** Applies a change of a key below {@code awa/}. */
    public void changed(KvChange change) {
        String key = change.key();
        if (key.startsWith(LEADERSHIPS)) {
            changes.getOrDefault(key, Optional.ofNullable(entries.get(key)))
                    .filter(previous ->
                            previous.lease() != 0 && (change.value().isEmpty() || previous.lease() != change.lease()))
                    .ifPresent(previous -> remember(key, new Replaced(previous, change)));
        }
        changes.put(key, change.value().map(value -> new KvEntry(key, value, change.revision(), change.lease())));
        reached(change.revision());
    }

    private void remember(String key, Replaced previous) {
        if (!replaced.containsKey(key)) {
            replacedKeys.add(key);
        }
        replaced = replaced.with(List.of(key), same -> Optional.of(previous));
        if (replacedKeys.size() > MAX_REPLACED) {
            replaced = replaced.with(List.of(replacedKeys.remove()), oldest -> Optional.empty());
        }
    }

    /** Records that all changes up to this revision have been applied. */
    public void reached(long upTo) {
        revision = Math.max(revision, upTo);
    }

    /** Returns whether the content is consistent: a state that the store had at one revision. */
    public boolean isComplete() {
        return revision >= completeRevision;
    }

    /** Returns the revision up to which changes have been applied. */
    public long revision() {
        return revision;
    }

    /** Returns the current records; the same object as before if none has changed. */
    public RecordSnapshot snapshot() {
        if (!changes.isEmpty()
                || last.filter(each -> each.isComplete() == isComplete()).isEmpty()) {
            entries = entries.with(changes.keySet(), key -> changes.getOrDefault(key, Optional.empty()));
            changes = new HashMap<>(); // clear() would keep the map's largest capacity
            last = Optional.of(new RecordSnapshot(
                    isComplete(),
                    entries,
                    replaced,
                    last.map(RecordSnapshot::known).orElse(Map.of())));
        }
        return last.get();
    }
}
