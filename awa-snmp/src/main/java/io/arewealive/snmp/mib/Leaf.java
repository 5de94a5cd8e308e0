package io.arewealive.snmp.mib;

import io.arewealive.internal.show.Column;
import java.util.Optional;
import java.util.function.Function;
import org.snmp4j.smi.Variable;

/**
 * A MIB object that has values: a scalar or a table column.
 *
 * @param number the last sub-identifier before the instance
 * @param name for example {@code awaNodeStatus}
 * @param syntax the type
 * @param units the unit, if the value counts or measures something; otherwise empty
 * @param description the text of the {@code DESCRIPTION} clause
 * @param read returns the value, or empty if the value is unknown; the object then has no instance
 * @param <T> the type that the value is read from
 */
public record Leaf<T>(
        int number,
        String name,
        Syntax<?> syntax,
        String units,
        String description,
        Function<T, Optional<Variable>> read) {

    /** Creates an object from a column of an API record, using the column's description and unit. */
    static <T> Leaf<T> of(int number, String name, Column<T> column) {
        return of(number, name, Syntax.of(column.kind()), column);
    }

    /** Creates an object from a column of an API record, using the given syntax instead of the column's default. */
    @SuppressWarnings("unchecked") // the caller passes a syntax that matches the column's kind
    static <T, V> Leaf<T> of(int number, String name, Syntax<V> syntax, Column<T> column) {
        return new Leaf<>(
                number,
                name,
                syntax,
                syntax.isCounted() ? column.unit() : "",
                column.description(),
                of -> column.read(of).map(value -> syntax.wire().apply((V) value)));
    }

    /** Creates an object whose value is always known. */
    public static <T, V> Leaf<T> of(
            int number, String name, Syntax<V> syntax, String units, String description, Function<T, V> read) {
        return new Leaf<>(
                number,
                name,
                syntax,
                units,
                description,
                of -> Optional.of(syntax.wire().apply(read.apply(of))));
    }

    static <T, V> Leaf<T> maybe(
            int number, String name, Syntax<V> syntax, String description, Function<T, Optional<V>> read) {
        return new Leaf<>(
                number, name, syntax, "", description, of -> read.apply(of).map(syntax.wire()));
    }
}
