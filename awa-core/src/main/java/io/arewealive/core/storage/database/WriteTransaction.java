package io.arewealive.core.storage.database;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.nodetable.ChangeCodec;
import io.arewealive.core.consensus.step.StoreBatch;
import io.arewealive.event.Event;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import io.arewealive.node.NodeId;
import jakarta.persistence.EntityManager;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes rows within one transaction. The totals are updated with each row, and {@link #finish} writes them to the
 * state row.
 */
final class WriteTransaction {

    /** The maximum number of old changes that one transaction deletes. The limit keeps transactions short. */
    static final int MAX_TRIMMED_CHANGES = 5_000;

    private final EntityManager manager;
    private RowTotals totals;
    private int pending;

    WriteTransaction(EntityManager manager, RowTotals totals) {
        this.manager = manager;
        this.totals = totals;
    }

    /** Reads the totals of the database. */
    static RowTotals totals(EntityManager manager) {
        StateRow row = manager.find(StateRow.class, StateRow.ONLY);
        if (row == null) {
            throw new BadRow("there is no state row: the database was not filled completely");
        }
        return row.verified();
    }

    /**
     * Applies the part of a batch that the database does not contain yet. Throws if the batch does not continue from
     * the database's current version and hash.
     */
    void apply(StoreBatch batch) {
        int known = 0;
        while (known < batch.changes().size() && batch.changes().get(known).version() <= totals.version()) {
            known++;
        }
        List<NodeChange> changes =
                batch.changes().subList(known, batch.changes().size());
        if (batch.lastApplied() > totals.lastApplied()) {
            changes(changes);
            if (totals.version() != batch.version() || !totals.hash().equals(batch.hash())) {
                throw StoreException.untilRebuilt("a batch has version " + batch.version() + " with hash "
                        + batch.hash() + ", but its changes lead to version " + totals.version() + " with hash "
                        + totals.hash());
            }
            totals = totals.at(batch.lastApplied(), totals.version(), totals.hash(), totals.nodes());
        } else if (!changes.isEmpty()) {
            throw StoreException.untilRebuilt("a batch of log index " + batch.lastApplied() + " contains version "
                    + changes.get(0).version() + ", but the database is at version " + totals.version() + " of index "
                    + totals.lastApplied());
        }
        events(batch.events());
        trim(Math.max(totals.floor(), Math.min(batch.floor(), totals.version())));
    }

    /** Appends changes to the change list and updates the rows of the nodes. */
    void changes(List<NodeChange> changes) {
        Map<NodeId, NodeChange> newest = new LinkedHashMap<>();
        for (NodeChange change : changes) {
            append(change);
            newest.remove(change.nodeId());
            newest.put(change.nodeId(), change);
        }
        newest.values().forEach(change -> {
            Node node = change.data().orElse(null);
            if (node == null) {
                remove(change.nodeId());
            } else {
                put(node, change.version());
            }
        });
    }

    /** Appends a change to the change list, without updating the node's row. */
    void append(NodeChange change) {
        Bytes encoded = ChangeCodec.encode(change);
        if (change.version() != totals.version() + 1 || !change.previousHash().equals(totals.hash())) {
            throw StoreException.untilRebuilt("change " + change.version() + " after hash " + change.previousHash()
                    + " does not follow version " + totals.version() + " with hash " + totals.hash());
        }
        if (ChangeCodec.crc(encoded) != change.crc()
                || !ChangeCodec.next(totals.hash(), encoded).equals(change.hash())) {
            throw StoreException.later(
                    "change " + change.version() + " has a content that does not match its crc and hash");
        }
        persist(new ChangeRow(change));
        totals = totals.at(totals.lastApplied(), change.version(), change.hash(), totals.nodes());
    }

    /** Inserts or updates the row of a node. */
    void put(Node node, long version) {
        NodeRow row = manager.find(NodeRow.class, node.id().toString());
        TableChecksum checksum = totals.nodes();
        if (row == null) {
            row = new NodeRow(node, version);
            persist(row);
        } else {
            checksum = checksum.minus(row.crc);
            row.set(node, version);
            written();
        }
        totals = totals.at(totals.lastApplied(), totals.version(), totals.hash(), checksum.plus(row.crc));
    }

    private void remove(NodeId id) {
        NodeRow row = manager.find(NodeRow.class, id.toString());
        if (row != null) {
            TableChecksum checksum = totals.nodes().minus(row.crc);
            manager.remove(row);
            written();
            totals = totals.at(totals.lastApplied(), totals.version(), totals.hash(), checksum);
        }
    }

    /** Inserts the events that are newer than the newest stored event of their stream. */
    void events(List<Event> events) {
        for (Event event : events) {
            if (event.number() > totals.last(event.stream())) {
                EventRow row = new EventRow(event);
                persist(row);
                TableChecksum checksum = totals.events(event.stream()).plus(row.crc);
                totals = totals.with(event.stream(), checksum, event.number());
            }
        }
    }

    /** Deletes the given rows, which the caller has read and which must be the oldest events of one stream. */
    void deleteEvents(List<EventRow> oldest) {
        EventRow newest = oldest.get(oldest.size() - 1);
        int gone = manager.createQuery("delete from EventRow e where e.stream = :stream and e.number <= :upTo")
                .setParameter("stream", newest.stream)
                .setParameter("upTo", newest.number)
                .executeUpdate();
        if (gone != oldest.size()) {
            throw new BadRow("events " + newest.stream + " up to " + newest.number + ": " + oldest.size()
                    + " rows were read and " + gone + " deleted");
        }
        var stream = RowJson.constant(io.arewealive.event.EventStream.class, newest.stream);
        TableChecksum checksum = totals.events(stream);
        for (EventRow row : oldest) {
            checksum = checksum.minus(row.crc);
        }
        totals = totals.with(stream, checksum, totals.last(stream));
    }

    /**
     * Deletes old changes up to and including the version {@code floor}, and records {@code floor} in the totals. One
     * call deletes at most {@link #MAX_TRIMMED_CHANGES} changes.
     */
    private void trim(long floor) {
        long upTo = Math.min(floor, totals.first() + MAX_TRIMMED_CHANGES - 1);
        if (upTo >= totals.first()) {
            manager.createQuery("delete from ChangeRow c where c.id <= :upTo")
                    .setParameter("upTo", upTo)
                    .executeUpdate();
        }
        totals = totals.trimmed(floor, Math.max(totals.first(), upTo + 1));
    }

    /** Writes the totals to the state row. Must be the last call of a transaction. */
    void finish() {
        StateRow row = manager.find(StateRow.class, StateRow.ONLY);
        if (row == null) {
            manager.persist(new StateRow(totals));
        } else {
            row.set(totals);
        }
    }

    /** Returns the totals including everything written so far. */
    RowTotals totals() {
        return totals;
    }

    private void persist(Object row) {
        manager.persist(row);
        written();
    }

    private void written() {
        if (++pending % Database.PAGE == 0) {
            manager.flush();
            manager.clear();
        }
    }
}
