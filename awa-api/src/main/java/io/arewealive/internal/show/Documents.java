package io.arewealive.internal.show;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts records to documents: maps of strings, numbers, booleans, lists, maps and {@code null}, which any JSON
 * library can write.
 */
@SuppressWarnings("exports") // users do not need JSpecify on the module path
public final class Documents {

    private static final int DECIMALS = 3;

    private Documents() {}

    /**
     * Returns a document with all columns, in their order. Unknown values are {@code null}, and so is a nested part
     * without any known value.
     */
    public static <T> Map<String, @Nullable Object> of(Columns<T> columns, T row) {
        Map<String, @Nullable Object> members = new LinkedHashMap<>();
        Map<String, Map<String, @Nullable Object>> parts = new HashMap<>();
        for (Column<T> column : columns.all()) {
            Object value = column.read(row).map(Documents::plain).orElse(null);
            int point = column.name().indexOf('.');
            if (point < 0) {
                members.put(column.name(), value);
            } else {
                String name = column.name().substring(0, point);
                Map<String, @Nullable Object> part = parts.computeIfAbsent(name, any -> new LinkedHashMap<>());
                part.put(column.name().substring(point + 1), value);
                members.putIfAbsent(name, value == null ? null : part);
            }
        }
        return members;
    }

    /** Returns a document for each row. */
    public static <T> List<Map<String, @Nullable Object>> ofAll(Columns<T> columns, Collection<T> rows) {
        return rows.stream().map(row -> of(columns, row)).toList();
    }

    private static @Nullable Object plain(Object value) {
        if (value instanceof Double real) {
            return Double.isFinite(real) ? BigDecimal.valueOf(real).setScale(DECIMALS, RoundingMode.HALF_EVEN) : null;
        }
        return value instanceof Instant ? value.toString() : value;
    }
}
