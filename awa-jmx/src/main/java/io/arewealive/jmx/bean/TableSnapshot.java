package io.arewealive.jmx.bean;

import io.arewealive.jmx.open.Once;
import io.arewealive.jmx.shape.Shapes;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeTable;
import javax.management.openmbean.CompositeData;

/**
 * The node table at one version.
 *
 * @param version the number of changes applied
 * @param hash the hash of these changes
 * @param rows the nodes as open data, created on first use
 */
record TableSnapshot(long version, ChangeHash hash, Once<CompositeData[]> rows) {

    private static final int MAX_ATTEMPTS = 5;

    /**
     * Reads the version, hash and nodes, and retries until they are consistent. If the table changes during every
     * attempt, the last result is returned even though it may be inconsistent.
     */
    static TableSnapshot of(NodeTable table) {
        var view = read(table);
        for (int i = 1; i < MAX_ATTEMPTS && !view.isCurrent(table); i++) {
            view = read(table);
        }
        return view;
    }

    /** Returns whether the table still has this version. */
    boolean isCurrent(NodeTable table) {
        return table.version() == version && table.hash().equals(hash);
    }

    private static TableSnapshot read(NodeTable table) {
        long version = table.version();
        var hash = table.hash();
        var nodes = table.list();
        return new TableSnapshot(version, hash, new Once<>(() -> Shapes.NODE.rows(nodes)));
    }
}
