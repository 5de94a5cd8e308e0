package io.arewealive.jmx.open;

import io.arewealive.internal.show.Column;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import javax.management.openmbean.CompositeData;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;

/**
 * A value that can be read from a {@code T}: an item of a {@link Shape}, or an attribute of an {@link OpenBean}.
 *
 * <p>Unknown values are neither omitted nor null: they are an empty string, -1 for an integer, or NaN for a
 * floating-point number.
 *
 * @param name the name in lower camel case; it is capitalized when the field is used as an attribute
 * @param type a JDK open type
 * @param unit the unit of a number; empty for all other types
 * @param description one sentence, different from the name
 * @param value reads the value; must not block
 */
public record Field<T>(
        String name, OpenType<?> type, String unit, String description, Function<? super T, ? extends Object> value) {

    /** Stands for an unknown integer. */
    public static final long UNKNOWN = -1;

    /** Checks that description and unit are present. */
    public Field {
        Described.require("field", name, type, unit, description);
    }

    /** Creates a field from a column of an API record. */
    public static <T> Field<T> of(Column<T> column) {
        Form<?, ?> form = Form.of(column.kind());
        return new Field<>(
                flat(column.name()),
                form.type(),
                column.unit(),
                column.description() + form.hint() + (column.mayMiss() ? form.unknownHint() : ""),
                row -> column.read(row).map(form::toOpen).orElse(form.unknown()));
    }

    /** Flattens the name of a nested column: {@code maintenance.until} becomes {@code maintenanceUntil}. */
    static String flat(String column) {
        if (column.equals("maintenance.wholeCluster")) {
            return "maintenanceOfCluster"; // existing clients use this name
        }
        int point = column.indexOf('.');
        return point < 0 ? column : column.substring(0, point) + capital(column.substring(point + 1));
    }

    /** Creates a string field; an empty string stands for an unknown value. */
    public static <T> Field<T> text(String name, String description, Function<? super T, String> value) {
        return new Field<>(name, SimpleType.STRING, "", description, value);
    }

    /** Creates a field for an optional string. A missing value becomes an empty string. */
    public static <T> Field<T> maybeText(
            String name, String description, Function<? super T, ? extends Optional<?>> value) {
        return text(
                name, description, row -> value.apply(row).map(Object::toString).orElse(""));
    }

    /** Creates a boolean field. */
    public static <T> Field<T> flag(String name, String description, Predicate<? super T> value) {
        return new Field<>(name, SimpleType.BOOLEAN, "", description, value::test);
    }

    /** Creates an {@code int} field. */
    public static <T> Field<T> integer(String name, String unit, String description, ToIntFunction<? super T> value) {
        return new Field<>(name, SimpleType.INTEGER, unit, description, value::applyAsInt);
    }

    /** Creates a {@code long} field. */
    public static <T> Field<T> number(String name, String unit, String description, ToLongFunction<? super T> value) {
        return new Field<>(name, SimpleType.LONG, unit, description, value::applyAsLong);
    }

    /** Creates a field for an optional integer. A missing value becomes -1. */
    public static <T> Field<T> maybeNumber(
            String name, String unit, String description, Function<? super T, OptionalLong> value) {
        return number(
                name,
                unit,
                description + " -1: not known.",
                row -> value.apply(row).orElse(UNKNOWN));
    }

    /** Creates a field for an optional floating-point number. A missing value becomes NaN. */
    public static <T> Field<T> maybeReal(
            String name, String unit, String description, Function<? super T, OptionalDouble> value) {
        ToDoubleFunction<T> known = row -> value.apply(row).orElse(Double.NaN);
        return new Field<>(name, SimpleType.DOUBLE, unit, description + " NaN: not known.", known::applyAsDouble);
    }

    /** Creates a field for a byte array. The array is not copied, so the JMX caller takes ownership of it. */
    public static <T> Field<T> bytes(String name, String description, Function<? super T, byte[]> value) {
        return new Field<>(name, ArrayTypes.ofBytes(), "bytes", description, value);
    }

    /** Creates a field for a list of strings. */
    public static <T> Field<T> texts(
            String name, String description, Function<? super T, ? extends Collection<String>> value) {
        return new Field<>(
                name,
                ArrayTypes.of(SimpleType.STRING),
                "",
                description,
                row -> value.apply(row).toArray(new String[0]));
    }

    /** Creates a field for a table. */
    public static <T, R> Field<T> rows(
            String name, String description, Shape<R> shape, Function<? super T, List<R>> value) {
        return new Field<>(name, shape.arrayType(), "", description, row -> shape.rows(value.apply(row)));
    }

    /**
     * Creates a field for a table whose rows have already been converted to open data. Each read returns a copy of the
     * array.
     */
    public static <T> Field<T> madeRows(
            String name, String description, Shape<?> shape, Function<? super T, CompositeData[]> value) {
        return new Field<>(
                name,
                shape.arrayType(),
                "",
                description,
                row -> value.apply(row).clone());
    }

    /** Creates a field for a map of strings. */
    public static <T> Field<T> pairs(String name, String description, Function<? super T, Map<String, String>> value) {
        return new Field<>(name, Pairs.TYPE, "", description, row -> Pairs.of(value.apply(row)));
    }

    /** Returns the attribute name of this field, which is the capitalized field name. */
    public String attributeName() {
        return attributeName(name);
    }

    static String attributeName(String name) {
        return capital(name);
    }

    private static String capital(String name) {
        return Character.toUpperCase(name.charAt(0)) + name.substring(1);
    }

    Object read(T from) {
        return value.apply(from);
    }
}
