package io.arewealive.core.consensus.step;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.internal.show.ColumnValues;
import io.arewealive.internal.show.Columns;
import io.arewealive.internal.show.Kind;
import io.arewealive.internal.show.Words;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * The binary form of status tables. The names and types of the columns are sent once, before the rows, so that a reader
 * of another version can select the columns that it knows. Columns that are not sent have no value.
 */
final class RowCodec {

    private static final int MAX_TEXT = 64 * 1024;
    private static final int MAX_COLUMNS = 256;
    private static final int MAX_ROWS = 100_000;

    private RowCodec() {}

    /** A column as the sender defines it. */
    private record ColumnHeader(String name, Kind kind) {}

    static <T> void write(WireWriter out, Columns<T> columns, List<T> rows) {
        out.list(columns.all(), (w, column) -> w.text(column.name()).text(Words.of(column.kind())));
        out.list(
                rows,
                (w, row) -> columns.all()
                        .forEach(column -> w.optional(column.read(row), (v, value) -> write(v, column.kind(), value))));
    }

    static <T> List<T> read(WireReader in, Columns<T> columns) {
        return read(in, values -> row(columns, values));
    }

    /** Skips rows of a type that this version does not know. */
    static void skip(WireReader in) {
        List<Integer> unused = read(in, Map::size);
    }

    private static <T> List<T> read(WireReader in, Function<Map<String, Object>, T> row) {
        List<ColumnHeader> headers = in.list(MAX_COLUMNS, r -> new ColumnHeader(text(r), kind(text(r))));
        return in.list(MAX_ROWS, r -> {
            Map<String, Object> values = new HashMap<>();
            headers.forEach(column ->
                    r.optional(cell -> read(cell, column.kind())).ifPresent(value -> values.put(column.name(), value)));
            return row.apply(values);
        });
    }

    private static <T> T row(Columns<T> columns, Map<String, Object> values) {
        try {
            return columns.read(ColumnValues.of(values));
        } catch (IllegalArgumentException | IllegalStateException e) {
            throw new WireException(columns.name() + ": " + e.getMessage());
        }
    }

    @SuppressWarnings("unchecked") // the values of a column have its type
    private static void write(WireWriter out, Kind kind, Object value) {
        switch (kind) {
            case TEXT -> out.text((String) value);
            case FLAG -> out.bool((Boolean) value);
            case INTEGER -> out.i32((Integer) value);
            case NUMBER -> out.i64((Long) value);
            case REAL -> out.i64(Double.doubleToLongBits((Double) value));
            case TIME -> out.i64(((Instant) value).toEpochMilli());
            case TEXTS -> out.list((List<String>) value, WireWriter::text);
            case PAIRS ->
                out.list(
                        ((Map<String, String>) value).entrySet(),
                        (w, pair) -> w.text(pair.getKey()).text(pair.getValue()));
        }
    }

    private static Object read(WireReader in, Kind kind) {
        return switch (kind) {
            case TEXT -> text(in);
            case FLAG -> in.bool();
            case INTEGER -> in.i32();
            case NUMBER -> in.i64();
            case REAL -> real(Double.longBitsToDouble(in.i64()));
            case TIME -> Instant.ofEpochMilli(in.i64());
            case TEXTS -> in.list(MAX_ROWS, RowCodec::text);
            case PAIRS -> {
                Map<String, String> pairs = new TreeMap<>();
                for (int left = in.count(MAX_ROWS); left > 0; left--) {
                    pairs.put(text(in), text(in));
                }
                yield pairs;
            }
        };
    }

    private static double real(double value) {
        if (!Double.isFinite(value)) {
            throw new WireException("a column contains the invalid number " + value);
        }
        return value;
    }

    private static String text(WireReader in) {
        return in.text(MAX_TEXT);
    }

    private static Kind kind(String word) {
        try {
            return Words.parse(Kind.class, "the kind", word);
        } catch (IllegalArgumentException e) {
            throw new WireException(String.valueOf(e.getMessage()));
        }
    }
}
