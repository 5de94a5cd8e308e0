package io.arewealive.core.storage.database;

import io.arewealive.node.ChangeHash;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/**
 * The only row of {@code state}. It is written last when a database is filled, so an incomplete database has no state
 * row.
 */
@Entity(name = "StateRow")
@Table(name = "state")
class StateRow {

    /** The primary key of the only row. */
    static final int ONLY = 1;

    private static final int FORMAT = 1;

    @Id
    @Column(name = "id")
    int id = ONLY;

    @Column(name = "format")
    int format = FORMAT;

    @Column(name = "last_applied")
    long lastApplied;

    @Column(name = "version")
    long version;

    @Column(name = "hash")
    String hash = "";

    @Column(name = "floor_version")
    long floor;

    @Column(name = "first_version")
    long first;

    @Column(name = "nodes_count")
    long nodesCount;

    @Column(name = "nodes_sum")
    long nodesSum;

    @Column(name = "cluster_count")
    long clusterCount;

    @Column(name = "cluster_sum")
    long clusterSum;

    @Column(name = "cluster_last")
    long clusterLast;

    @Column(name = "local_count")
    long localCount;

    @Column(name = "local_sum")
    long localSum;

    @Column(name = "local_last")
    long localLast;

    @Column(name = "crc")
    int crc;

    StateRow() {}

    StateRow(RowTotals totals) {
        set(totals);
    }

    final void set(RowTotals totals) {
        lastApplied = totals.lastApplied();
        version = totals.version();
        hash = totals.hash().toString();
        floor = totals.floor();
        first = totals.first();
        nodesCount = totals.nodes().count();
        nodesSum = totals.nodes().sum();
        clusterCount = totals.cluster().count();
        clusterSum = totals.cluster().sum();
        clusterLast = totals.lastCluster();
        localCount = totals.local().count();
        localSum = totals.local().sum();
        localLast = totals.lastLocal();
        crc = totals.checksum(format);
    }

    /**
     * Verifies the format and checksum of this row and returns its totals. Throws {@link BadRow} if either is wrong.
     */
    RowTotals verified() {
        if (format != FORMAT) {
            throw new BadRow("the database has format " + format + ", but this version reads format " + FORMAT);
        }
        RowTotals totals;
        try {
            totals = new RowTotals(
                    lastApplied,
                    version,
                    ChangeHash.parse(hash),
                    floor,
                    first,
                    new TableChecksum(nodesCount, nodesSum),
                    new TableChecksum(clusterCount, clusterSum),
                    clusterLast,
                    new TableChecksum(localCount, localSum),
                    localLast);
        } catch (RuntimeException e) {
            throw new BadRow("the state row cannot be read: " + e.getMessage(), e);
        }
        if (totals.checksum(format) != crc) {
            throw new BadRow("the state row does not match its checksum (crc)");
        }
        return totals;
    }
}
