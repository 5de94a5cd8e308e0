package io.arewealive.core.storage.database;

import io.arewealive.core.base.values.Batches;
import io.arewealive.core.consensus.step.StoreImage;
import io.arewealive.event.Event;
import io.arewealive.node.Node;
import io.arewealive.node.NodeChange;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Fills an empty database from a {@link StoreImage}, one page per transaction. The state row is written last and marks
 * the content as valid.
 */
final class DatabaseFill {

    private final Database database;
    private RowTotals totals;

    private DatabaseFill(Database database, RowTotals start) {
        this.database = database;
        totals = start;
    }

    static void empty(Database database) {
        fillWith(database, RowTotals.EMPTY);
    }

    /**
     * Fills a database from an image.
     *
     * @param local this node's local events that could be read from the previous database, in ascending order
     */
    static void from(StoreImage image, List<Event> local, Database database) {
        List<NodeChange> changes = image.changes();
        RowTotals start = changes.isEmpty()
                ? RowTotals.EMPTY
                        .at(0, image.version(), image.hash(), TableChecksum.NONE)
                        .trimmed(image.floor(), image.version() + 1)
                : RowTotals.EMPTY
                        .at(0, changes.get(0).version() - 1, changes.get(0).previousHash(), TableChecksum.NONE)
                        .trimmed(image.floor(), changes.get(0).version());
        Map<Object, Long> versions = new HashMap<>();
        changes.forEach(change -> versions.put(change.nodeId(), change.version()));

        var filling = new DatabaseFill(database, start);
        filling.pages(image.nodes(), (writing, page) -> {
            for (Node node : page) {
                writing.put(node, versions.getOrDefault(node.id(), 0L));
            }
        });
        filling.pages(changes, (writing, page) -> page.forEach(writing::append));
        filling.pages(image.events(), WriteTransaction::events);
        filling.pages(local, WriteTransaction::events);
        if (filling.totals.version() != image.version()
                || !filling.totals.hash().equals(image.hash())) {
            throw StoreException.later("an image has version " + image.version() + " with hash " + image.hash()
                    + ", but its changes lead to version " + filling.totals.version() + " with hash "
                    + filling.totals.hash());
        }
        fillWith(
                database,
                filling.totals.at(image.lastApplied(), image.version(), image.hash(), filling.totals.nodes()));
    }

    private static void fillWith(Database database, RowTotals totals) {
        database.transaction(manager -> new WriteTransaction(manager, totals).finish());
    }

    private <T> void pages(List<T> rows, BiConsumer<WriteTransaction, List<T>> write) {
        for (List<T> page : Batches.of(rows, Database.PAGE)) {
            database.transaction(manager -> {
                var writing = new WriteTransaction(manager, totals);
                write.accept(writing, page);
                totals = writing.totals();
            });
        }
    }
}
