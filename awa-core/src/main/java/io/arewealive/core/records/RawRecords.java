package io.arewealive.core.records;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.kv.KvEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The unparsed records of one type. Immutable.
 *
 * @param <T> the content of a record
 * @param entries the store entries, by key
 */
public record RawRecords<T>(RecordType<T> type, PersistentMap<KvEntry> entries) {

    /** Returns an instance without records. */
    public static <T> RawRecords<T> none(RecordType<T> type) {
        return new RawRecords<>(type, PersistentMap.empty());
    }

    /** Returns the names of the records that were created, changed or deleted. */
    public List<String> changedSince(RawRecords<T> before) {
        List<String> names = new ArrayList<>();
        entries.differences(before.entries).forEach(key -> type.nameIn(key).ifPresent(names::add));
        return names;
    }

    /** Returns whether a record exists. */
    public boolean has(String name) {
        return entries.containsKey(type.key(name));
    }

    /** Parses a record, if it exists. */
    public Optional<StoredRecord<T>> read(String name) {
        KvEntry entry = entries.get(type.key(name));
        if (entry == null) {
            return Optional.empty();
        }
        try {
            return Optional.of(new StoredRecord<>(
                    entry.revision(),
                    entry.lease(),
                    Optional.of(type.format().read(name, entry.value())),
                    Optional.empty()));
        } catch (RecordFormat.UnreadableException e) {
            return Optional.of(new StoredRecord<>(
                    entry.revision(),
                    entry.lease(),
                    Optional.empty(),
                    Optional.of(entry.key() + ": " + e.getMessage())));
        }
    }
}
