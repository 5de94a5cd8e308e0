package io.arewealive.core.records;

import io.arewealive.kv.KvValue;
import java.io.StringReader;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The format of records and of some messages: a JSON object with a version number.
 *
 * @param <T> the content of a record
 */
public final class RecordFormat<T> {

    private static final int VERSION = 1;

    private final BiConsumer<T, RecordBuilder> writer;
    private final Function<RecordFields, T> reader;

    /**
     * Creates a format.
     *
     * @param writer adds the fields of a record
     * @param reader creates a record from its fields
     */
    public RecordFormat(BiConsumer<T, RecordBuilder> writer, Function<RecordFields, T> reader) {
        this.writer = writer;
        this.reader = reader;
    }

    /** Thrown if a record cannot be read. The message contains the reason. */
    public static final class UnreadableException extends Exception {
        private static final long serialVersionUID = 1L;

        UnreadableException(String message) {
            super(message);
        }
    }

    /** Returns the stored form of a record. */
    public KvValue write(T record) {
        RecordBuilder fields = new RecordBuilder().put("v", VERSION);
        writer.accept(record, fields);
        return KvValue.of(fields.build().toString());
    }

    /**
     * Reads a record.
     *
     * @param name the name in its key; empty for a message
     * @throws UnreadableException if it is not a valid record, or a newer version of AWA wrote it
     */
    T read(String name, KvValue value) throws UnreadableException {
        try (var json = RecordBuilder.JSON.createReader(new StringReader(value.text()))) {
            var fields = new RecordFields(name, json.readObject());
            int version = fields.integer("v");
            if (version != VERSION) {
                throw new UnreadableException(
                        "it has version " + version + ", but this version of AWA only supports " + VERSION);
            }
            return reader.apply(fields);
        } catch (RuntimeException | StackOverflowError e) { // any client may have written the value
            throw new UnreadableException(
                    "it is not a valid record: " + Objects.requireNonNullElse(e.getMessage(), e.toString()));
        }
    }

    /** Reads a message; empty if it is not valid, or a newer version of AWA wrote it. */
    public Optional<T> find(KvValue value) {
        return find("", value);
    }

    Optional<T> find(String name, KvValue value) {
        try {
            return Optional.of(read(name, value));
        } catch (UnreadableException e) {
            return Optional.empty();
        }
    }
}
