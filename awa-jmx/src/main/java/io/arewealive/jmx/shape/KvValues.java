package io.arewealive.jmx.shape;

import io.arewealive.jmx.open.Field;
import io.arewealive.jmx.open.Row;
import io.arewealive.kv.KvValue;
import java.util.Optional;
import java.util.function.Function;

/**
 * Represents the value of a key as three items: a string, a byte array, and a flag that tells which of the two is used.
 * The string is used if the value is valid UTF-8. Each value is therefore transferred only once and without loss.
 */
final class KvValues {

    private static final byte[] NONE = {};

    private KvValues() {}

    static <T> Field<T> text(Function<T, Optional<KvValue>> value) {
        return Field.text(
                "value",
                "The value if it is text (UTF-8); otherwise empty.",
                row -> value.apply(row).flatMap(KvValue::utf8).orElse(""));
    }

    static <T> Field<T> isText(Function<T, Optional<KvValue>> value) {
        return Field.flag(
                "text",
                "Whether the value is text. A text value is in the value item; any other value is in"
                        + " the bytes item.",
                row -> value.apply(row).flatMap(KvValue::utf8).isPresent());
    }

    static <T> Field<T> bytes(Function<T, Optional<KvValue>> value) {
        return Field.bytes(
                "bytes",
                "The value if it is not text; otherwise empty.",
                row -> value.apply(row)
                        .filter(some -> some.utf8().isEmpty())
                        .map(KvValue::bytes)
                        .orElse(NONE));
    }

    static KvValue read(Row row) {
        return row.flag("text") ? KvValue.of(row.text("value")) : KvValue.of(row.bytes("bytes"));
    }
}
