package io.arewealive.snmp.mib;

import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;

/**
 * A snapshot of the rows of a table, ordered by SNMP index. Immutable.
 *
 * @param <R> the type of a row
 */
public final class Rows<R> {

    private final long[] indexes;
    private final List<R> rows;

    private Rows(long[] indexes, List<R> rows) {
        this.indexes = indexes;
        this.rows = rows;
    }

    /** Creates a table from rows that are already ordered by index. */
    public static <R> Rows<R> ascending(List<R> rows, ToLongFunction<R> index) {
        return new Rows<>(rows.stream().mapToLong(index).toArray(), List.copyOf(rows));
    }

    /** Creates a table whose rows are indexed from 1 in list order. */
    static <R> Rows<R> numbered(List<R> rows) {
        return new Rows<>(LongStream.rangeClosed(1, rows.size()).toArray(), List.copyOf(rows));
    }

    /** Creates a table from rows with unique names, indexed by {@link NameIndexes}. */
    static <R> Rows<R> named(List<R> rows, Function<R, String> name) {
        Map<String, Long> indexes = NameIndexes.of(rows.stream().map(name).toList());
        ToLongFunction<R> index = row -> indexes.getOrDefault(name.apply(row), 0L);
        return ascending(rows.stream().sorted(Comparator.comparingLong(index)).toList(), index);
    }

    /** Returns the number of rows. */
    public int size() {
        return indexes.length;
    }

    /** Returns the SNMP index of the row at this position. */
    public long index(int position) {
        return indexes[position];
    }

    /** Returns the row at this position. */
    public R row(int position) {
        return rows.get(position);
    }

    /** Returns the position of the row with this SNMP index, or a negative value if there is none. */
    public int positionOf(long index) {
        return Arrays.binarySearch(indexes, index);
    }

    /** Returns the position of the first row with a greater SNMP index, or {@link #size()} if there is none. */
    public int positionAfter(long index) {
        int position = positionOf(index);
        return position >= 0 ? position + 1 : -position - 1;
    }
}
