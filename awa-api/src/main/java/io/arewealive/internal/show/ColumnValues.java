package io.arewealive.internal.show;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * Provides the values of an object by column name; see {@link Columns}.
 *
 * <p>The typed methods throw an {@link IllegalStateException} if a value has another type, or if a required value is
 * missing.
 */
@FunctionalInterface
public interface ColumnValues {

    /**
     * Returns the value of a column as an instance of the class that its {@link Kind} specifies; empty if it is
     * unknown.
     */
    Optional<?> find(String column);

    /** Creates an instance from a map; values that are not in the map are unknown. */
    static ColumnValues of(Map<String, ?> values) {
        return column -> Optional.ofNullable(values.get(column));
    }

    /** Returns a string. */
    default String text(String column) {
        return get(column, String.class);
    }

    /** Returns a string that may be unknown. */
    default Optional<String> maybeText(String column) {
        return find(column, String.class);
    }

    /** Returns an enum constant from its word; see {@link Words}. */
    default <E extends Enum<E>> E word(String column, Class<E> type) {
        return Words.parse(type, column, text(column));
    }

    /** Returns a boolean. */
    default boolean flag(String column) {
        return get(column, Boolean.class);
    }

    /** Returns a 32-bit integer. */
    default int integer(String column) {
        return get(column, Integer.class);
    }

    /** Returns a 64-bit integer. */
    default long number(String column) {
        return get(column, Long.class);
    }

    /** Returns a 64-bit integer that may be unknown. */
    default OptionalLong maybeNumber(String column) {
        return find(column, Long.class).map(OptionalLong::of).orElseGet(OptionalLong::empty);
    }

    /** Returns a floating-point number that may be unknown. */
    default OptionalDouble maybeReal(String column) {
        return find(column, Double.class).map(OptionalDouble::of).orElseGet(OptionalDouble::empty);
    }

    /** Returns a point in time. */
    default Instant time(String column) {
        return get(column, Instant.class);
    }

    /** Returns a point in time that may be unknown. */
    default Optional<Instant> maybeTime(String column) {
        return find(column, Instant.class);
    }

    /** Returns a list of strings. */
    @SuppressWarnings("unchecked") // a TEXTS column holds strings
    default List<String> texts(String column) {
        return get(column, List.class);
    }

    /** Returns a map of strings. */
    @SuppressWarnings("unchecked") // a PAIRS column holds strings
    default Map<String, String> pairs(String column) {
        return get(column, Map.class);
    }

    private <V> V get(String column, Class<V> type) {
        return find(column, type)
                .orElseThrow(() -> new IllegalStateException(
                        "the value \"" + column + "\" is missing; the sender runs another version of AWA"));
    }

    private <V> Optional<V> find(String column, Class<V> type) {
        return find(column).map(value -> {
            if (!type.isInstance(value)) {
                throw new IllegalStateException("the value \"" + column + "\" is not of type " + type.getSimpleName()
                        + "; the sender runs another version of AWA");
            }
            return type.cast(value);
        });
    }
}
