package io.arewealive.core.storage.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.event.EventStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A database of the application that fails temporarily. */
class FailingHostTest {

    private final DataSource real = Hsql.inMemory("failing-" + UUID.randomUUID());
    private String failing = "";
    private final TableStore store =
            TableStores.at(new StorePlace.Host(failing(real), "orders_web1_", "this node", () -> Instant.EPOCH));
    private final Rows rows = new Rows(5, 10);

    @AfterEach
    void close() {
        store.close();
    }

    @Test
    void failedWriteSucceedsOnceTheDatabaseWorksAgain() {
        store.open();
        store.write(rows.next(10, 1, 0));
        var batch = rows.next(10, 1, 0);

        for (String step : new String[] {"commit", "getConnection", "prepareStatement"}) {
            failing = step;
            var failure = assertThrows(StoreException.class, () -> store.write(batch), step);
            assertFalse(failure.wantsRebuild(), step);
            assertTrue(failure.getMessage().contains("log index 200 (10 changes, 11 events)"), failure.getMessage());
            assertTrue(failure.getMessage().contains("the disk is full"), failure.getMessage());
        }
        failing = "";
        store.write(batch);

        assertEquals(rows.sound(), store.open());
        assertEquals(2, store.lastEvent(EventStream.LOCAL));
    }

    @Test
    void unreachableDatabaseIsNotDamagedAndKeepsItsEvents() {
        store.open();
        store.write(rows.next(10, 4, 0));

        failing = "getConnection";
        StoreException unreachable = assertThrows(StoreException.class, store::open);
        assertTrue(
                unreachable.getMessage().startsWith("the application's database cannot be reached"),
                unreachable::toString);
        assertThrows(StoreException.class, () -> store.rebuild(rows.image(0)));
        failing = "";
        store.rebuild(rows.image(0));

        assertEquals(rows.localEvents, store.events(EventStream.LOCAL, 0, 10));
        assertEquals(rows.sound(), store.open());
    }

    /** The first set of tables belongs to another node. */
    @Test
    void rebuildDoesNotTouchTheTablesOfAnotherNode() {
        store.open();
        store.write(rows.next(10, 4, 0));
        try (TableStore second = TableStores.at(
                new StorePlace.Host(failing(real), "orders_web1_", "another node", () -> Instant.EPOCH))) {
            failing = "getConnection";
            assertThrows(StoreException.class, second::open);
            failing = "";

            second.rebuild(new Rows(6, 10).image(0));
        }

        assertEquals(rows.sound(), store.open());
    }

    @Test
    void nodesShareDatabaseWithDifferentPrefixes() {
        try (TableStore other =
                TableStores.at(new StorePlace.Host(real, "orders_web2_", "this node", () -> Instant.EPOCH))) {
            store.open();
            other.open();
            store.write(rows.next(10, 1, 0));

            assertEquals(rows.sound(), store.open());
            assertEquals(0, other.lastEvent(EventStream.CLUSTER));
        }
    }

    @Test
    void closeLeavesTheDatabaseOfTheApplicationOpen() throws SQLException {
        try (var connection = real.getConnection();
                var statement = connection.createStatement()) {
            store.open();
            store.close();

            assertTrue(statement.execute("SELECT COUNT(*) FROM orders_web1_nodes"));
        }
    }

    /** Wraps the data source, so that its connections fail in the method that {@code failing} names. */
    private DataSource failing(DataSource source) {
        return wrap(DataSource.class, source);
    }

    private <T> T wrap(Class<T> type, T target) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    if (method.getName().equals(failing)) {
                        throw new SQLException("the disk is full");
                    }
                    try {
                        Object result = method.invoke(target, arguments);
                        return result instanceof Connection connection ? wrap(Connection.class, connection) : result;
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
