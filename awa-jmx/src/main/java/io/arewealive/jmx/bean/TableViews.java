package io.arewealive.jmx.bean;

import io.arewealive.node.NodeTable;
import java.util.function.Supplier;

/** Supplies the current node table. The snapshot is cached until the table changes. Thread-safe, never blocks. */
final class TableViews implements Supplier<TableSnapshot> {

    private final NodeTable table;
    private volatile TableSnapshot last;

    TableViews(NodeTable table) {
        this.table = table;
        this.last = TableSnapshot.of(table);
    }

    @Override
    public TableSnapshot get() {
        var view = last;
        if (!view.isCurrent(table)) {
            view = TableSnapshot.of(table);
            last = view;
        }
        return view;
    }
}
