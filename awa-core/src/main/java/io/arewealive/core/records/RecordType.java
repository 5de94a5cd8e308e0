package io.arewealive.core.records;

import io.arewealive.kv.KvKeys;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * A type of replicated record: the keys under which its records are stored, and their format.
 *
 * @param <T> the content of a record
 */
public final class RecordType<T> {

    private final String prefix;
    private final String suffix;
    private final RecordFormat<T> format;

    private RecordType(String prefix, String suffix, RecordFormat<T> format) {
        this.prefix = prefix;
        this.suffix = suffix;
        this.format = format;
    }

    /**
     * Defines a type whose records are stored in {@code awa/DIRECTORY/NAME}.
     *
     * @param directory the directory, with a trailing slash. A type with a single record omits the slash, and uses the
     *     empty record name
     * @param writer adds the fields of a record
     * @param reader creates a record from its fields
     */
    public static <T> RecordType<T> in(
            String directory, BiConsumer<T, RecordBuilder> writer, Function<RecordFields, T> reader) {
        return new RecordType<>(KvKeys.OWN + directory, "", new RecordFormat<>(writer, reader));
    }

    /** Returns a type of the same format whose records are stored in {@code awa/DIRECTORY/NAME/FILE}. */
    public RecordType<T> named(String file) {
        return new RecordType<>(prefix, "/" + file, format);
    }

    /**
     * Returns a type for the records in a subdirectory of this type. Its record names do not include the subdirectory.
     */
    public RecordType<T> below(String directory) {
        return new RecordType<>(prefix + directory, suffix, format);
    }

    /** Returns the common prefix of all keys. */
    public String prefix() {
        return prefix;
    }

    /** Returns the key of the record with this name. */
    public String key(String name) {
        return prefix + name + suffix;
    }

    /** Returns the name in a key; empty if the key belongs to another type. */
    public Optional<String> nameIn(String key) {
        return key.startsWith(prefix) && key.endsWith(suffix) && key.length() >= prefix.length() + suffix.length()
                ? Optional.of(key.substring(prefix.length(), key.length() - suffix.length()))
                : Optional.empty();
    }

    /** Returns the stored form of a record. */
    public KvValue write(T record) {
        return format.write(record);
    }

    /** Returns a write that deletes the record if it still has this revision. */
    public KvWrite deleteAt(long revision, String name) {
        return new KvWrite.UnsetAtRevision(key(name), revision);
    }

    /**
     * Returns a write that is applied only if the record still has this revision. Revision 0 requires that the record
     * does not exist.
     */
    public KvWrite writeAt(long revision, String name, T record) {
        return new KvWrite.SetAtRevision(key(name), revision, write(record), 0);
    }

    /** Reads a record; empty if it is not valid, or a newer version of AWA wrote it. */
    public Optional<T> find(String name, KvValue value) {
        return format.find(name, value);
    }

    RecordFormat<T> format() {
        return format;
    }
}
