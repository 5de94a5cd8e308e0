package io.arewealive.core.storage.database;

import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.nodetable.ChangeCodec;
import io.arewealive.event.EventStream;
import io.arewealive.node.ChangeHash;

/**
 * The totals over all tables, stored in the only row of {@code state}.
 *
 * @param lastApplied the index of the last log entry that the rows reflect
 * @param version the version of the node table, which equals the version of the newest change
 * @param hash the hash of the change list at that version
 * @param floor changes up to and including this version may be deleted
 * @param first the version of the oldest stored change; {@code version + 1} if there is none
 * @param nodes the row count and checksum of {@code nodes}
 * @param cluster the row count and checksum of the cluster events
 * @param lastCluster the number of the newest cluster event
 * @param local the row count and checksum of this node's local events
 * @param lastLocal the number of the newest local event
 */
record RowTotals(
        long lastApplied,
        long version,
        ChangeHash hash,
        long floor,
        long first,
        TableChecksum nodes,
        TableChecksum cluster,
        long lastCluster,
        TableChecksum local,
        long lastLocal) {

    static final RowTotals EMPTY = new RowTotals(
            0, 0, ChangeHash.EMPTY, 0, 1, TableChecksum.NONE, TableChecksum.NONE, 0, TableChecksum.NONE, 0);

    /** Returns a copy with the given log index and the given version, hash and checksum of the node table. */
    RowTotals at(long newLastApplied, long newVersion, ChangeHash newHash, TableChecksum newNodes) {
        return new RowTotals(
                newLastApplied, newVersion, newHash, floor, first, newNodes, cluster, lastCluster, local, lastLocal);
    }

    /** Returns a copy with the given {@code floor} and {@code first}. */
    RowTotals trimmed(long newFloor, long newFirst) {
        return new RowTotals(
                lastApplied, version, hash, newFloor, newFirst, nodes, cluster, lastCluster, local, lastLocal);
    }

    /** Returns a copy with the given checksum and newest event number for one stream. */
    RowTotals with(EventStream stream, TableChecksum tableChecksum, long last) {
        return switch (stream) {
            case CLUSTER ->
                new RowTotals(lastApplied, version, hash, floor, first, nodes, tableChecksum, last, local, lastLocal);
            case LOCAL ->
                new RowTotals(
                        lastApplied, version, hash, floor, first, nodes, cluster, lastCluster, tableChecksum, last);
        };
    }

    TableChecksum events(EventStream stream) {
        return switch (stream) {
            case CLUSTER -> cluster;
            case LOCAL -> local;
        };
    }

    long last(EventStream stream) {
        return switch (stream) {
            case CLUSTER -> lastCluster;
            case LOCAL -> lastLocal;
        };
    }

    int checksum(int format) {
        var out = new WireWriter()
                .i32(format)
                .i64(lastApplied)
                .i64(version)
                .i64(hash.high())
                .i64(hash.low())
                .i64(floor)
                .i64(first);
        write(out, nodes);
        write(out, cluster);
        write(out.i64(lastCluster), local);
        return ChangeCodec.crc(out.i64(lastLocal).toBytes());
    }

    private static void write(WireWriter out, TableChecksum tableChecksum) {
        out.i64(tableChecksum.count()).i64(tableChecksum.sum());
    }
}
