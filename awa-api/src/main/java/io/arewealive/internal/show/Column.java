package io.arewealive.internal.show;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;

/**
 * A property of {@code T} with its metadata. MBeans, AWA-MIB, JSON, text tables and messages between nodes are
 * generated from columns.
 *
 * @param name the name in lower camel case. A prefix before a dot, as in {@code maintenance.until}, names a nested part
 *     that may be missing as a whole
 * @param kind the type of the values
 * @param unit the unit of a number; empty for all other kinds
 * @param description one sentence about the meaning, not the format
 * @param mayMiss whether the value may be unknown
 * @param value reads the value; returns empty if it is unknown
 * @param <T> the type that has this property
 */
public record Column<T>(
        String name,
        Kind kind,
        String unit,
        String description,
        boolean mayMiss,
        Function<? super T, ? extends Optional<?>> value) {

    /** Creates a text column. */
    public static <T> Column<T> text(String name, String description, Function<? super T, String> value) {
        return required(name, Kind.TEXT, "", description, value);
    }

    /** Creates a text column whose value may be unknown. */
    public static <T> Column<T> maybeText(
            String name, String description, Function<? super T, Optional<String>> value) {
        return new Column<>(name, Kind.TEXT, "", description, true, value);
    }

    /** Creates a column for an enum constant, shown as a word; see {@link Words}. */
    public static <T> Column<T> word(String name, String description, Function<? super T, ? extends Enum<?>> value) {
        return text(name, description, of -> Words.of(value.apply(of)));
    }

    /** Creates a boolean column. */
    public static <T> Column<T> flag(String name, String description, Predicate<? super T> value) {
        return required(name, Kind.FLAG, "", description, value::test);
    }

    /** Creates a column for 32-bit integers. */
    public static <T> Column<T> integer(String name, String unit, String description, ToIntFunction<? super T> value) {
        return required(name, Kind.INTEGER, unit, description, value::applyAsInt);
    }

    /** Creates a column for 64-bit integers. */
    public static <T> Column<T> number(String name, String unit, String description, ToLongFunction<? super T> value) {
        return required(name, Kind.NUMBER, unit, description, value::applyAsLong);
    }

    /** Creates a column for 64-bit integers whose value may be unknown. */
    public static <T> Column<T> maybeNumber(
            String name, String unit, String description, Function<? super T, OptionalLong> value) {
        return new Column<>(name, Kind.NUMBER, unit, description, true, of -> {
            OptionalLong number = value.apply(of);
            return number.isPresent() ? Optional.of(number.getAsLong()) : Optional.empty();
        });
    }

    /** Creates a column for floating-point numbers whose value may be unknown. */
    public static <T> Column<T> maybeReal(
            String name, String unit, String description, Function<? super T, OptionalDouble> value) {
        return new Column<>(name, Kind.REAL, unit, description, true, of -> {
            OptionalDouble number = value.apply(of);
            return number.isPresent() ? Optional.of(number.getAsDouble()) : Optional.empty();
        });
    }

    /** Creates a column for points in time. */
    public static <T> Column<T> time(String name, String description, Function<? super T, Instant> value) {
        return required(name, Kind.TIME, "", description, value);
    }

    /** Creates a column for points in time whose value may be unknown. */
    public static <T> Column<T> maybeTime(
            String name, String description, Function<? super T, Optional<Instant>> value) {
        return new Column<>(name, Kind.TIME, "", description, true, value);
    }

    /** Creates a column for lists of strings. */
    public static <T> Column<T> texts(String name, String description, Function<? super T, List<String>> value) {
        return required(name, Kind.TEXTS, "", description, value);
    }

    /** Creates a column for maps of strings. */
    public static <T> Column<T> pairs(String name, String description, Function<? super T, Map<String, String>> value) {
        return required(name, Kind.PAIRS, "", description, value);
    }

    /** Adapts this column to a type {@code S} that contains a {@code T}. */
    public <S> Column<S> within(Function<? super S, ? extends T> part) {
        return new Column<>(name, kind, unit, description, mayMiss, whole -> value.apply(part.apply(whole)));
    }

    /** Returns the value; empty if it is unknown. */
    public Optional<?> read(T row) {
        return value.apply(row);
    }

    private static <T> Column<T> required(
            String name, Kind kind, String unit, String description, Function<? super T, ?> value) {
        return new Column<>(name, kind, unit, description, false, of -> Optional.of(value.apply(of)));
    }
}
