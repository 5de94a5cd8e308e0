package io.arewealive.core.records;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.internal.show.Words;
import io.arewealive.node.NodeId;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.spi.JsonProvider;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Writes the fields of a record, in the order of the calls. The counterpart of {@link RecordFields}. Not thread-safe.
 */
public final class RecordBuilder {

    static final String MAINTENANCE = "rest";

    /** The JSON provider. It is cached, because looking it up takes longer than writing most records. */
    static final JsonProvider JSON = JsonProvider.provider();

    private final JsonObjectBuilder json = JSON.createObjectBuilder();

    RecordBuilder() {}

    JsonObject build() {
        return json.build();
    }

    /** Adds a string. */
    public RecordBuilder put(String name, String value) {
        json.add(name, value);
        return this;
    }

    /** Adds a string, if present. */
    public RecordBuilder put(String name, Optional<String> value) {
        value.ifPresent(text -> json.add(name, text));
        return this;
    }

    /** Adds a list of strings. */
    public RecordBuilder put(String name, List<String> values) {
        json.add(name, JSON.createArrayBuilder(values));
        return this;
    }

    /** Adds a number. */
    public RecordBuilder put(String name, long value) {
        json.add(name, value);
        return this;
    }

    /** Adds a number, if there is one. */
    public RecordBuilder put(String name, OptionalLong value) {
        value.ifPresent(number -> json.add(name, number));
        return this;
    }

    /** Adds a flag. */
    public RecordBuilder put(String name, boolean value) {
        json.add(name, value);
        return this;
    }

    /** Adds a flag, unless it is false. */
    public RecordBuilder putIfSet(String name, boolean value) {
        if (value) {
            json.add(name, true);
        }
        return this;
    }

    /** Adds a string, unless it is empty. */
    public RecordBuilder putIfSet(String name, String value) {
        return value.isEmpty() ? this : put(name, value);
    }

    /** Adds a list of strings, unless it is empty. */
    public RecordBuilder putIfSet(String name, List<String> values) {
        return values.isEmpty() ? this : put(name, values);
    }

    /** Adds a time. */
    public RecordBuilder put(String name, Instant value) {
        return put(name, IsoTimes.format(value));
    }

    /** Adds a time, if there is one. */
    public RecordBuilder putTime(String name, Optional<Instant> value) {
        return put(name, value.map(IsoTimes::format));
    }

    /** Adds a duration. */
    public RecordBuilder put(String name, Duration value) {
        return put(name, Units.format(value));
    }

    /** Adds an enum constant in lowercase. */
    public RecordBuilder put(String name, Enum<?> value) {
        return put(name, Words.of(value));
    }

    /** Adds the id of a node. */
    public RecordBuilder put(String name, NodeId value) {
        return put(name, value.toString());
    }

    /** Adds a nested object. */
    public RecordBuilder putObject(String name, Consumer<RecordBuilder> fields) {
        var nested = new RecordBuilder();
        fields.accept(nested);
        json.add(name, nested.json);
        return this;
    }

    /** Adds a list of nested objects. */
    public <T> RecordBuilder putObjects(String name, List<T> values, BiConsumer<T, RecordBuilder> fields) {
        JsonArrayBuilder array = JSON.createArrayBuilder();
        for (T value : values) {
            var nested = new RecordBuilder();
            fields.accept(value, nested);
            array.add(nested.json);
        }
        json.add(name, array);
        return this;
    }

    /** Adds the maintenance window, if there is one. */
    public RecordBuilder putMaintenance(Optional<ResourceMaintenance> window) {
        window.ifPresent(each -> putObject(
                MAINTENANCE, fields -> fields.put("until", each.until()).put("reason", each.reason())));
        return this;
    }
}
