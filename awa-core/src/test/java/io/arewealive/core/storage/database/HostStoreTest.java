package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The store in separate tables in a database of the application. */
@Tag("slow")
class HostStoreTest extends TableStoreContract {

    private final DataSource source = Hsql.inMemory("host-" + UUID.randomUUID());

    @Override
    TableStore store() {
        return TableStores.at(
                new StorePlace.Host(source, StorePlace.Host.DEFAULT_PREFIX, "this node", () -> Instant.EPOCH));
    }

    @Test
    void nodesWithTheSameDatabaseHaveTheirOwnTables() throws Exception {
        var rows = List.of(new Rows(1, 10), new Rows(2, 10), new Rows(3, 10));
        List<TableStore> stores = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            stores.add(storeOf("node " + i, Instant.EPOCH));
        }
        try {
            stores.forEach(TableStore::open);
            for (int i = 0; i < rows.size(); i++) {
                stores.get(i).write(rows.get(i).next(10 * (i + 1), 1, 0));
            }
            for (int i = 0; i < rows.size(); i++) {
                assertEquals(rows.get(i).sound(), stores.get(i).open());
            }
        } finally {
            stores.forEach(TableStore::close);
        }
        try (TableStore again = storeOf("node 1", Instant.EPOCH.plus(TableSlots.UNUSED))) {
            assertEquals(rows.get(1).sound(), again.open(), "a node finds its tables again");
        }
    }

    /** As with instances that get a new identity with each release. */
    @Test
    void reusesTablesThatWereUnusedForOneWeek() throws Exception {
        Instant now = Instant.EPOCH;
        for (int release = 0; release < 20; release++) {
            try (TableStore store = storeOf("release " + release, now)) {
                store.open();
            }
            now = now.plus(TableSlots.UNUSED).plusSeconds(1);
        }

        assertEquals(1, Sql.count(source, StorePlace.Host.DEFAULT_PREFIX + "stores", false));
    }

    @Test
    void doesNotTakeOverTablesWhoseOwnerReturnsAtTheSameMoment() throws Exception {
        Instant later = Instant.EPOCH.plus(TableSlots.UNUSED).plusSeconds(1);
        String owners = claim("owner", () -> Instant.EPOCH);

        // A claim reads the clock between reading and updating the slots.
        String newcomers = claim("newcomer", () -> {
            assertEquals(owners, claim("owner", () -> later));
            return later;
        });

        assertNotEquals(owners, newcomers);
    }

    private String claim(String node, Supplier<Instant> clock) {
        try (Connection connection = source.getConnection()) {
            return new TableSlots(new StorePlace.Host(source, StorePlace.Host.DEFAULT_PREFIX, node, clock))
                    .claim(connection);
        } catch (SQLException e) {
            throw new IllegalStateException(e);
        }
    }

    private TableStore storeOf(String node, Instant now) {
        return TableStores.at(new StorePlace.Host(source, StorePlace.Host.DEFAULT_PREFIX, node, () -> now));
    }

    @Override
    boolean isPersistent() {
        return true;
    }

    @Override
    long count(String table) throws SQLException {
        return Sql.count(source, StorePlace.Host.DEFAULT_PREFIX + table, false);
    }
}
