package io.arewealive.jmx.open;

import io.arewealive.internal.show.Kind;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import javax.management.openmbean.OpenType;
import javax.management.openmbean.SimpleType;
import javax.management.openmbean.TabularData;

/**
 * Converts the values of one {@link Kind} to open data and back.
 *
 * @param type the open type
 * @param hint the text that explains the value format in a field's description
 * @param unknown the open data that stands for an unknown value
 * @param unknownHint the text that explains {@code unknown} in a field's description
 * @param open converts a value to open data
 * @param plain converts open data back to a value
 * @param <V> the type of the values
 * @param <O> the type of the open data
 */
record Form<V, O>(
        OpenType<O> type, String hint, O unknown, String unknownHint, Function<V, O> open, Function<O, V> plain) {

    private static final String EMPTY = " Empty: not known.";

    static Form<?, ?> of(Kind kind) {
        return switch (kind) {
            case TEXT -> plain(SimpleType.STRING, "", EMPTY);
            case FLAG -> plain(SimpleType.BOOLEAN, false, "");
            case INTEGER -> plain(SimpleType.INTEGER, -1, " -1: not known.");
            case NUMBER -> plain(SimpleType.LONG, -1L, " -1: not known.");
            case REAL -> plain(SimpleType.DOUBLE, Double.NaN, " NaN: not known.");
            case TIME -> new Form<>(SimpleType.STRING, " ISO-8601 UTC.", "", EMPTY, Instant::toString, Instant::parse);
            case TEXTS ->
                new Form<>(
                        ArrayTypes.of(SimpleType.STRING),
                        "",
                        new String[0],
                        EMPTY,
                        (List<String> texts) -> texts.toArray(new String[0]),
                        List::of);
            case PAIRS ->
                new Form<Map<String, String>, TabularData>(
                        Pairs.TYPE, "", Pairs.of(Map.of()), EMPTY, Pairs::of, Pairs::read);
        };
    }

    private static <V> Form<V, V> plain(OpenType<V> type, V unknown, String hint) {
        return new Form<>(type, "", unknown, hint, value -> value, value -> value);
    }

    /** Converts a value to open data. */
    @SuppressWarnings("unchecked") // a column returns values of its kind
    Object toOpen(Object value) {
        return open.apply((V) value);
    }

    /** Converts open data back to a value; empty if the data stands for an unknown value or has the wrong type. */
    @SuppressWarnings("unchecked") // the type has been checked
    Optional<Object> read(Object shown, boolean mayMiss) {
        // Only kinds that have an unknownHint can be unknown. Flags have none.
        boolean isUnknown =
                mayMiss && !unknownHint.isEmpty() && shown.equals(unknown); // for a flag, false is also a real value
        return isUnknown || !type.isValue(shown) ? Optional.empty() : Optional.of(plain.apply((O) shown));
    }
}
