package io.arewealive.jmx.open;

import io.arewealive.internal.show.Columns;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.TabularData;
import org.jspecify.annotations.Nullable;

/** Reads the fields of open data by name, on the client side. */
public final class Row {

    private final Function<String, @Nullable Object> values;

    private Row(Function<String, @Nullable Object> values) {
        this.values = values;
    }

    /** Creates a reader for composite data. */
    public static Row of(CompositeData data) {
        return new Row(name -> data.containsKey(name) ? data.get(name) : null);
    }

    /** Creates a reader for the attributes of an MBean, by attribute name. */
    public static Row ofAttributes(Map<String, Object> attributes) {
        return new Row(name -> attributes.get(Field.attributeName(name)));
    }

    /** Converts the data to an API record. Items that an older server does not provide are treated as unknown. */
    public <T> T read(Columns<T> columns) {
        return columns.read(name -> {
            Object shown = values.apply(Field.flat(name));
            var column = columns.column(name);
            return shown == null ? Optional.empty() : Form.of(column.kind()).read(shown, column.mayMiss());
        });
    }

    /** Returns whether the server provides this item. */
    public boolean has(String name) {
        return values.apply(name) != null;
    }

    /** Returns a string. */
    public String text(String name) {
        return get(name, String.class);
    }

    /** Returns an optional string; an empty string stands for a missing value. */
    public Optional<String> maybeText(String name) {
        return Optional.of(text(name)).filter(text -> !text.isEmpty());
    }

    /** Returns a boolean. */
    public boolean flag(String name) {
        return get(name, Boolean.class);
    }

    /** Returns an {@code int}. */
    public int integer(String name) {
        return get(name, Integer.class);
    }

    /** Returns a {@code long}. */
    public long number(String name) {
        return get(name, Long.class);
    }

    /** Returns an optional integer; -1 stands for a missing value. */
    public OptionalLong maybeNumber(String name) {
        long number = number(name);
        return number == Field.UNKNOWN ? OptionalLong.empty() : OptionalLong.of(number);
    }

    /** Returns an optional floating-point number; NaN stands for a missing value. */
    public OptionalDouble maybeReal(String name) {
        double real = get(name, Double.class);
        return Double.isNaN(real) ? OptionalDouble.empty() : OptionalDouble.of(real);
    }

    /** Returns a time, parsed from ISO-8601. */
    public Instant time(String name) {
        return Instant.parse(text(name));
    }

    /** Returns an optional time, parsed from ISO-8601; an empty string stands for a missing value. */
    public Optional<Instant> maybeTime(String name) {
        return maybeText(name).map(Instant::parse);
    }

    /** Returns a byte array. */
    public byte[] bytes(String name) {
        return get(name, byte[].class);
    }

    /** Returns a list of strings. */
    public List<String> texts(String name) {
        return List.of(get(name, String[].class));
    }

    /** Returns the rows of a table. */
    public List<Row> rows(String name) {
        return Arrays.stream(get(name, CompositeData[].class)).map(Row::of).toList();
    }

    /** Returns the rows of a table as API records. */
    public <T> List<T> rows(String name, Columns<T> columns) {
        return rows(name).stream().map(row -> row.read(columns)).toList();
    }

    /** Returns a map of strings. */
    public Map<String, String> pairs(String name) {
        return Pairs.read(get(name, TabularData.class));
    }

    private <V> V get(String name, Class<V> type) {
        Object value = values.apply(name);
        if (!type.isInstance(value)) {
            throw new IllegalStateException("the server does not provide \"" + name + "\" of type "
                    + type.getSimpleName() + "; it runs a different version of AWA");
        }
        return type.cast(value);
    }
}
