package io.arewealive.core.records;

import io.arewealive.core.base.values.Units;
import io.arewealive.core.consensus.state.ResourceMaintenance;
import io.arewealive.internal.show.Words;
import io.arewealive.node.NodeId;
import jakarta.json.JsonArray;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a record. The methods throw a {@link RuntimeException} if a required field is missing or a value
 * has another type; {@link RecordFormat} reports such a record as unreadable.
 */
public final class RecordFields {

    private final String name;
    private final JsonObject json;

    RecordFields(String name, JsonObject json) {
        this.name = name;
        this.json = json;
    }

    /** Returns the record name from the key; an empty string for a message. */
    public String name() {
        return name;
    }

    /** Returns the names of all fields. */
    public Set<String> names() {
        return json.keySet();
    }

    /** Returns whether the field exists. */
    public boolean has(String name) {
        return json.containsKey(name);
    }

    /** Returns a string. */
    public String text(String name) {
        return value(name, JsonString.class).getString();
    }

    /** Returns a string, or the default if it is missing. */
    public String text(String name, String defaultValue) {
        return json.getString(name, defaultValue);
    }

    /** Returns a string, if it exists. */
    public Optional<String> findText(String name) {
        return Optional.ofNullable(json.getString(name, null));
    }

    /** Returns a list of strings; empty if it is missing. */
    public List<String> texts(String name) {
        return elements(name, JsonString.class).map(JsonString::getString).toList();
    }

    /** Returns a number. */
    public long number(String name) {
        return value(name, JsonNumber.class).longValueExact();
    }

    /** Returns a number, if it exists. */
    public OptionalLong findNumber(String name) {
        return has(name) ? OptionalLong.of(number(name)) : OptionalLong.empty();
    }

    /** Returns a number. */
    public int integer(String name) {
        return value(name, JsonNumber.class).intValueExact();
    }

    /** Returns a number, or the default if it is missing. */
    public int integer(String name, int defaultValue) {
        return has(name) ? integer(name) : defaultValue;
    }

    /** Returns a flag. */
    public boolean flag(String name) {
        return switch (value(name, JsonValue.class).getValueType()) {
            case TRUE -> true;
            case FALSE -> false;
            default -> throw invalid(name);
        };
    }

    /** Returns a flag, or the default if it is missing. */
    public boolean flag(String name, boolean defaultValue) {
        return json.getBoolean(name, defaultValue);
    }

    /** Returns a time. */
    public Instant time(String name) {
        return IsoTimes.parse(text(name));
    }

    /** Returns a time, if it exists. */
    public Optional<Instant> findTime(String name) {
        return findText(name).map(IsoTimes::parse);
    }

    /** Returns a duration. */
    public Duration duration(String name) {
        return Units.duration(text(name));
    }

    /** Returns a duration, or the default if it is missing. */
    public Duration duration(String name, Duration defaultValue) {
        return has(name) ? duration(name) : defaultValue;
    }

    /** Returns an enum constant that is stored in lowercase. */
    public <E extends Enum<E>> E word(String name, Class<E> type) {
        return Words.parse(type, "the " + name, text(name));
    }

    /** Returns the id of a node. */
    public NodeId node(String name) {
        return new NodeId(UUID.fromString(text(name)));
    }

    /** Returns a nested object. */
    public RecordFields object(String name) {
        return new RecordFields(this.name, value(name, JsonObject.class));
    }

    /** Returns a nested object, if it exists. */
    public Optional<RecordFields> findObject(String name) {
        return has(name) ? Optional.of(object(name)) : Optional.empty();
    }

    /** Returns a list of nested objects; empty if it is missing. */
    public List<RecordFields> objects(String name) {
        return elements(name, JsonObject.class)
                .map(object -> new RecordFields(this.name, object))
                .toList();
    }

    /** Returns the maintenance window, if there is one. */
    public Optional<ResourceMaintenance> maintenance() {
        return findObject(RecordBuilder.MAINTENANCE)
                .map(window -> new ResourceMaintenance(window.time("until"), window.text("reason")));
    }

    private <V extends JsonValue> V value(String name, Class<V> type) {
        return cast(name, json.get(name), type);
    }

    private <V extends JsonValue> Stream<V> elements(String name, Class<V> type) {
        return has(name) ? value(name, JsonArray.class).stream().map(each -> cast(name, each, type)) : Stream.empty();
    }

    private <V extends JsonValue> V cast(String name, @Nullable JsonValue value, Class<V> type) {
        if (value == null || !type.isInstance(value)) {
            throw invalid(name);
        }
        return type.cast(value);
    }

    private IllegalArgumentException invalid(String name) {
        return new IllegalArgumentException(
                "the field \"" + name + "\" " + (has(name) ? "has the wrong type" : "is missing"));
    }
}
