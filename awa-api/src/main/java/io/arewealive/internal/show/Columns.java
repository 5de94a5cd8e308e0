package io.arewealive.internal.show;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The columns of a type. They describe how instances are displayed and sent, and how instances are created from
 * received values.
 *
 * @param name the name of the type, for example {@code NodeStatus}
 * @param description a sentence that describes an instance
 * @param all the columns in order. New columns must be appended and must allow unknown values, because older versions
 *     do not send them
 * @param reader creates an instance from the values of its columns
 * @param <T> the described type
 */
public record Columns<T>(String name, String description, List<Column<T>> all, Function<ColumnValues, T> reader) {

    /** Copies the list. */
    public Columns {
        all = List.copyOf(all);
    }

    /**
     * Returns the column with this name.
     *
     * @throws IllegalArgumentException if there is none
     */
    public Column<T> column(String columnName) {
        return all.stream()
                .filter(column -> column.name().equals(columnName))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no column " + columnName));
    }

    /**
     * Creates an instance from the values of its columns.
     *
     * @throws RuntimeException if a required value is missing, or if a value is invalid
     */
    public T read(ColumnValues row) {
        return reader.apply(row);
    }

    /** Returns a copy of the row in which the given columns have new values. */
    public T with(T row, Map<String, ?> values) {
        return read(wanted -> values.containsKey(wanted)
                ? ColumnValues.of(values).find(wanted)
                : column(wanted).read(row));
    }
}
