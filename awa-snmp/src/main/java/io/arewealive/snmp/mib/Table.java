package io.arewealive.snmp.mib;

import java.util.List;
import java.util.function.Function;

/**
 * A table of AWA-MIB. Each row is identified by a single numeric index.
 *
 * @param number the last sub-identifier of the table's OID
 * @param stem the table name without the suffix {@code Table}
 * @param what a short description of one row
 * @param description the description of the table, a sentence
 * @param indexDescription the description of the index column
 * @param columns all columns except the index, which is column 1 and not accessible
 * @param rows returns the table's rows from a view
 * @param <R> the type of a row
 */
public record Table<R>(
        int number,
        String stem,
        String what,
        String description,
        String indexDescription,
        List<Leaf<R>> columns,
        Function<View, Rows<R>> rows) {

    /** Copies the columns. */
    public Table {
        columns = List.copyOf(columns);
    }

    String indexName() {
        return stem + "Index";
    }

    /** Returns the column with this name. */
    public Leaf<R> column(String name) {
        return columns.stream()
                .filter(leaf -> leaf.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name));
    }
}
