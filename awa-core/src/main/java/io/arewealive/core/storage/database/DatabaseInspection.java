package io.arewealive.core.storage.database;

import io.arewealive.event.EventStream;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.NodeChange;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Verifies a database by reading all of it once, page by page, and throws {@link BadRow} at the first error.
 *
 * <p>The inspection runs at every startup, even though the tables could be refilled from the log. The reason is that
 * damaged files can send HSQLDB into an endless loop. The inspection's thread can be abandoned in that case, whereas a
 * normal read or write would hang forever.
 *
 * <p>The inspection checks these conditions:
 * <ol>
 *   <li>The checksum of the state row is correct.
 *   <li>The changes cover the state row's first to last version without a gap. Each change has a correct CRC and a hash
 *       that follows from the previous hash, and the last hash equals the hash in the state row.
 *   <li>Each node row is the result of the node's newest stored change, or is missing if that change was a deletion.
 *   <li>The node and event rows have correct checksums, and their counts and checksum sums match the state row.
 *   <li>Each row has a valid key. HSQLDB can read a damaged file as a row with a null key, even though the column
 *       forbids nulls.
 * </ol>
 */
final class DatabaseInspection {

    private final Database database;
    private final Runnable heartbeat;
    private final Set<String> missing = new HashSet<>();
    private long matched;

    /**
     * Creates an inspection.
     *
     * @param heartbeat called between pages to signal progress; may abort the inspection by throwing
     */
    DatabaseInspection(Database database, Runnable heartbeat) {
        this.database = database;
        this.heartbeat = heartbeat;
    }

    RowTotals run() {
        RowTotals totals = database.read(WriteTransaction::totals);
        requireNone("nodes_changes", "select r.crc from ChangeRow r where r.id is null or r.id < 1");
        requireNone("nodes", "select r.crc from NodeRow r where r.id is null or r.id = ''");
        requireNone(
                "events",
                "select r.crc from EventRow r where r.number is null or r.number < 1 or r.stream is null"
                        + Stream.of(EventStream.values())
                                .map(stream -> "'" + EventRow.word(stream) + "'")
                                .collect(Collectors.joining(", ", " or r.stream not in (", ")")));
        changes(totals);
        nodes(totals);
        for (EventStream stream : EventStream.values()) {
            events(stream, totals);
        }
        return totals;
    }

    private void changes(RowTotals totals) {
        long version = totals.first() - 1;
        Optional<ChangeHash> hash = version == 0 ? Optional.of(ChangeHash.EMPTY) : Optional.empty();
        List<ChangeRow> page = changesAfter(0);
        while (!page.isEmpty()) {
            for (ChangeRow row : page) {
                NodeChange change = row.verified();
                if (change.version() != ++version) {
                    throw new BadRow(
                            "nodes_changes has version " + change.version() + " where " + version + " is expected");
                }
                if (hash.isPresent() && !hash.get().equals(change.previousHash())) {
                    throw new BadRow("nodes_changes row " + version + " does not follow the hash of the previous row");
                }
                hash = Optional.of(change.hash());
            }
            compareWithNodes(page);
            page = changesAfter(version);
        }
        if (!missing.isEmpty()) {
            throw new BadRow("nodes has no row " + missing.iterator().next() + ", but no change deleted it");
        }
        if (version != totals.version() || !hash.orElse(totals.hash()).equals(totals.hash())) {
            throw new BadRow("nodes_changes ends at version " + version + ", but the state row has version "
                    + totals.version() + " with hash " + totals.hash());
        }
    }

    private List<ChangeRow> changesAfter(long version) {
        heartbeat.run();
        return database.read(manager -> manager.createQuery(
                        "select c from ChangeRow c where c.id > :after order by c.id", ChangeRow.class)
                .setParameter("after", version)
                .setMaxResults(Database.PAGE)
                .getResultList());
    }

    /**
     * Compares a page of changes with the current rows of their nodes.
     *
     * <p>A node row stores the version of the change that produced the row. A change with this version must match the
     * row. A change with an older version is skipped. A change with a newer version is an error, because the change was
     * never applied to the row. If a node has no row, the node's last change must be a deletion.
     */
    private void compareWithNodes(List<ChangeRow> page) {
        List<String> ids = page.stream().map(row -> row.nodeId).distinct().toList();
        Map<String, NodeRow> nodes = new HashMap<>();
        database.read(manager -> manager.createQuery("select n from NodeRow n where n.id in :ids", NodeRow.class)
                        .setParameter("ids", ids)
                        .getResultList())
                .forEach(row -> nodes.put(row.id, row));
        for (ChangeRow change : page) {
            NodeRow row = nodes.get(change.nodeId);
            if (row == null) {
                expectDeletion(change);
            } else if (row.version == change.id) {
                compare(change, row);
            } else if (row.version < change.id) {
                throw new BadRow(
                        "nodes row " + row.id + " of version " + row.version + " has missed change " + change.id);
            }
        }
    }

    private void expectDeletion(ChangeRow change) {
        if (change.data == null) {
            missing.remove(change.nodeId);
        } else {
            missing.add(change.nodeId);
        }
    }

    private void compare(ChangeRow change, NodeRow row) {
        if (!change.verified().data().equals(Optional.of(row.verified()))) {
            throw new BadRow("nodes row " + row.id + " does not match change " + change.id + ", from which it results");
        }
        matched++;
    }

    private void nodes(RowTotals totals) {
        TableChecksum checksum = TableChecksum.NONE;
        long recent = 0;
        String last = "";
        List<NodeRow> page = nodesAfter(last);
        while (!page.isEmpty()) {
            for (NodeRow row : page) {
                row.verified();
                if (row.id.compareTo(last) <= 0) {
                    throw new BadRow("nodes row " + row.id + " is out of order");
                }
                last = row.id;
                recent += row.version >= totals.first() ? 1 : 0;
                checksum = checksum.plus(row.crc);
            }
            page = nodesAfter(last);
        }
        require("nodes", checksum, totals.nodes());
        if (recent != matched) {
            throw new BadRow("nodes has " + recent + " rows of kept changes, nodes_changes leads to " + matched);
        }
    }

    private List<NodeRow> nodesAfter(String id) {
        heartbeat.run();
        return database.read(manager -> manager.createQuery(
                        "select n from NodeRow n where n.id > :after order by n.id", NodeRow.class)
                .setParameter("after", id)
                .setMaxResults(Database.PAGE)
                .getResultList());
    }

    private void events(EventStream stream, RowTotals totals) {
        TableChecksum checksum = TableChecksum.NONE;
        long last = 0;
        List<EventRow> page = eventsAfter(stream, last);
        while (!page.isEmpty()) {
            for (EventRow row : page) {
                row.verified();
                if (row.number <= last) {
                    throw new BadRow("events row " + row.stream + " " + row.number + " is out of order");
                }
                last = row.number;
                checksum = checksum.plus(row.crc);
            }
            page = eventsAfter(stream, last);
        }
        require("events of the stream " + EventRow.word(stream), checksum, totals.events(stream));
        if (last > totals.last(stream)) {
            throw new BadRow("events row " + EventRow.word(stream) + " " + last
                    + " is newer than the newest one in the state row, " + totals.last(stream));
        }
    }

    private List<EventRow> eventsAfter(EventStream stream, long number) {
        heartbeat.run();
        return database.read(manager -> EventTable.page(manager, stream, number, Database.PAGE));
    }

    /** Throws if the query finds a row with an invalid key. The paged queries would not return such a row. */
    private void requireNone(String table, String invalidKeys) {
        heartbeat.run();
        boolean found = database.read(manager -> !manager.createQuery(invalidKeys)
                .setMaxResults(1)
                .getResultList()
                .isEmpty());
        if (found) {
            throw new BadRow(table + " has a row without a valid key");
        }
    }

    private static void require(String table, TableChecksum found, TableChecksum wanted) {
        if (!found.equals(wanted)) {
            throw new BadRow(table + " has " + found + ", but the state row has " + wanted);
        }
    }
}
