package io.arewealive.snmp.mib;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntToLongFunction;
import java.util.function.ToLongFunction;

/**
 * The rows of a table at one moment, ordered by number. Immutable.
 *
 * @param <R> the type of a row
 */
public final class Rows<R> {

    private final IntToLongFunction indexes;
    private final List<R> rows;

    private Rows(IntToLongFunction indexes, List<R> rows) {
        this.indexes = indexes;
        this.rows = rows;
    }

    /** Creates a table from rows that are already ordered by number. */
    public static <R> Rows<R> ascending(List<R> rows, ToLongFunction<R> index) {
        long[] indexes = rows.stream().mapToLong(index).toArray();
        return new Rows<>(position -> indexes[position], List.copyOf(rows));
    }

    /** Creates a table whose rows are numbered from 1 in this order. This takes constant time if the list is immutable. */
    static <R> Rows<R> numbered(List<R> rows) {
        return new Rows<>(position -> position + 1L, List.copyOf(rows));
    }

    /** Creates a table from rows with different names, numbered by {@link NameIndexes}. */
    static <R> Rows<R> named(List<R> rows, Function<R, String> name) {
        Map<String, Long> indexes = NameIndexes.of(rows.stream().map(name).toList());
        ToLongFunction<R> index = row -> indexes.getOrDefault(name.apply(row), 0L);
        return ascending(rows.stream().sorted(Comparator.comparingLong(index)).toList(), index);
    }

    /** Returns the number of rows. */
    public int size() {
        return rows.size();
    }

    /** Returns the number of the row at this position. */
    public long index(int position) {
        return indexes.applyAsLong(position);
    }

    /** Returns the row at this position. */
    public R row(int position) {
        return rows.get(position);
    }

    /** Returns the position of the row with this number; negative if there is none. */
    public int positionOf(long index) {
        int position = positionAfter(index) - 1;
        return position >= 0 && index(position) == index ? position : -1;
    }

    /** Returns the position of the first row with a greater number; {@link #size()} if there is none. */
    public int positionAfter(long index) {
        int low = 0;
        int high = size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (index(middle) <= index) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
