package io.arewealive.core.storage.discovery;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.mockito.AdditionalAnswers;
import org.mockito.Mockito;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

@EnabledOnOs(OS.LINUX)
class PostgresDiscoveryTableIT extends DiscoveryTableContract {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @Override
    DataSource database(String user) throws SQLException {
        var source = new PGSimpleDataSource();
        source.setUrl(DATABASE.server().url());
        source.setUser(user);
        return source;
    }

    @Override
    String createUser() {
        return "CREATE USER app; REVOKE CREATE ON SCHEMA public FROM PUBLIC";
    }

    @Test
    void worksIfTheMetadataCannotBeRead() throws SQLException {
        execute(
                CREATE_TABLE,
                "CREATE USER blind; GRANT ALL ON awa_discovery TO blind; REVOKE SELECT ON pg_index FROM PUBLIC");

        assertEquals(
                "first",
                new DiscoveryTable(database("blind"), "blind", false)
                        .findOrInsert("a", () -> "first")
                        .content());
    }

    /** PostgreSQL answers a cancelled wait for its standby with success, and then shows the row to readers. */
    @ParameterizedTest
    @ValueSource(strings = {"notice", "error"})
    void confirmsNoWriteThatTheSynchronousStandbyLacks(String messageLevel) throws SQLException {
        var table = new DiscoveryTable(withMessageLevel(messageLevel), "replicated-" + messageLevel, true);
        table.list();
        var write =
                new LogRequest.Write(new LogWrite(0, LogHead.blank(5, UUID.randomUUID(), Epoch.FIRST, 0), Map.of()));

        setStandby("absent");
        try {
            String message =
                    assertThrows(SQLException.class, () -> table.execute(write)).getMessage();
            assertTrue(message.contains("not confirmed"), message);
            assertThrows(SQLException.class, () -> table.execute(write), "a repetition");
        } finally {
            setStandby("");
        }

        assertEquals(new LogAnswer.Done(true), table.execute(write));
    }

    @Test
    void confirmsNoTransactionWhoseWaitForTheStandbyAnOperatorCancels() throws SQLException {
        var table = new DiscoveryTable(withMessageLevel("error"), "cancelled", true);
        table.list();
        var change = new FutureTask<>(() -> table.change(List.of(
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("a", 1, "content")),
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("b", 1, "content")))));

        setStandby("absent");
        try {
            new Thread(change).start();
            await().atMost(1, TimeUnit.MINUTES).until(() -> {
                execute("SELECT pg_cancel_backend(pid) FROM pg_stat_activity WHERE wait_event = 'SyncRep'");
                return change.isDone();
            });
        } finally {
            setStandby("");
        }

        assertInstanceOf(
                SQLException.class,
                assertThrows(ExecutionException.class, change::get).getCause());
    }

    private DataSource withMessageLevel(String level) throws SQLException {
        var source = (PGSimpleDataSource) database("awa");
        source.setOptions("-c client_min_messages=" + level);
        return source;
    }

    /** The checkpoint makes sure that the server has read the setting. */
    private void setStandby(String name) throws SQLException {
        execute("ALTER SYSTEM SET synchronous_standby_names = '" + name + "'", "SELECT pg_reload_conf()", "CHECKPOINT");
    }

    /** Behind a pooler, a session has the prepared statements of other clients. */
    @Test
    void namesTheRemedyForPreparedStatementsThatCollide() throws SQLException {
        DataSource source = database("awa");
        new DiscoveryTable(source, "pooled", true).list();
        try (Connection shared = source.getConnection();
                Statement other = shared.createStatement()) {
            other.execute("PREPARE \"S_1\" AS SELECT 1");
            shared.unwrap(PGConnection.class).setPrepareThreshold(1);
            DataSource pooler = Mockito.mock(DataSource.class);
            Mockito.when(pooler.getConnection()).thenReturn(shared);

            String message = assertThrows(SQLException.class, new DiscoveryTable(pooler, "pooled", true)::list)
                    .getMessage();

            assertTrue(message.contains("already exists; behind a pooler"), message);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 5000", "30000, 5000", "3000, 3000"})
    void usesTheShorterNetworkTimeoutAndRestoresThatOfTheApplication(int given, int used) throws SQLException {
        try (Connection real = database("awa").getConnection()) {
            real.setNetworkTimeout(Runnable::run, given);
            Connection lent = Mockito.mock(Connection.class, AdditionalAnswers.delegatesTo(real));
            Mockito.doNothing().when(lent).close();

            try (var limited = new LimitedConnection(lent)) {
                assertEquals(used, limited.jdbc().getNetworkTimeout());
            }

            assertEquals(given, real.getNetworkTimeout());
        }
    }

    @Test
    void waitsThirtySecondsEachTimeTheTableIsDropped() throws SQLException {
        var nanos = new AtomicLong();
        Connections connections = Connections.borrowedFrom(database("awa"));
        var table = new DiscoveryTable(connections, "patient", true, Optional.empty(), Optional.empty(), nanos::get);
        table.list();

        for (int round = 0; round < 2; round++) {
            execute("DROP TABLE awa_discovery");
            nanos.addAndGet(TimeUnit.HOURS.toNanos(1));
            assertThrows(SQLException.class, table::list);
            nanos.addAndGet(TimeUnit.SECONDS.toNanos(29));
            String message = assertThrows(SQLException.class, table::list).getMessage();
            assertTrue(message.contains("waits 30 s for a restore"), message);

            nanos.addAndGet(TimeUnit.SECONDS.toNanos(1));
            assertEquals(List.of(), table.list());
        }
    }

    @Test
    void createsTheTableWithRoomForUpdates() throws SQLException {
        execute("DROP TABLE IF EXISTS awa_discovery");
        new DiscoveryTable(database("awa"), "roomy", true).list();

        try (Connection connection = database("awa").getConnection();
                var statement = connection.createStatement();
                var result = statement.executeQuery(
                        "SELECT reloptions FROM pg_class WHERE oid = 'awa_discovery'::regclass")) {
            assertTrue(result.next());
            assertEquals("{fillfactor=70}", result.getString(1));
        }
    }

    @ParameterizedTest
    @CsvSource({"rotated, public", "outsider, closed"})
    void userWithoutAGrantCreatesNoSecondTableInItsOwnSchema(String user, String schema) throws SQLException {
        execute(
                "CREATE SCHEMA IF NOT EXISTS " + schema,
                "SET search_path = " + schema,
                CREATE_TABLE,
                "CREATE USER %1$s; CREATE SCHEMA AUTHORIZATION %1$s; ALTER USER %1$s SET search_path = %1$s, %2$s"
                        .formatted(user, schema));
        var table = new DiscoveryTable(database(user), user, true);

        String message = assertThrows(SQLException.class, table::list).getMessage();

        assertTrue(message.contains("permission denied") && message.contains("grant"), message);
    }

    @Test
    void userWithoutAccessToTheSchemaIsToldWhatToGrant() throws SQLException {
        execute(
                "CREATE SCHEMA restricted; CREATE USER newcomer",
                CREATE_TABLE.replace("awa_discovery", "restricted.awa_discovery"),
                "GRANT SELECT, INSERT, UPDATE, DELETE ON restricted.awa_discovery TO newcomer");
        var table = new DiscoveryTable(
                Connections.borrowedFrom(database("newcomer")),
                "shop",
                false,
                Optional.of("restricted"),
                Optional.empty(),
                System::nanoTime);

        String message = assertThrows(SQLException.class, table::list).getMessage();

        assertTrue(message.contains("grant the database user USAGE on the schema"), message);
        execute("GRANT USAGE ON SCHEMA restricted TO newcomer");
        assertEquals(List.of(), table.list());
    }

    @ParameterizedTest
    @CsvSource({"off, local", "remote_write, remote_write"})
    void commitWaitsForTheDiskWithoutChangingTheSession(String given, String used) throws SQLException {
        execute("CREATE TABLE IF NOT EXISTS durable (n INT)");
        var source = (PGSimpleDataSource) database("awa");
        source.setOptions("-c synchronous_commit=" + given);
        try (var connection = new LimitedConnection(source.getConnection());
                var write = connection.prepareWrite("INSERT INTO durable VALUES (1)")) {
            connection.setAutoCommit(false);

            connection.changesRow(write);

            assertEquals(used, synchronousCommit(connection));
            connection.endTransaction(true);
            assertEquals(given, synchronousCommit(connection));
        }
    }

    /** As with a pooled connection that a request has left in the schema of its tenant. */
    @Test
    void anotherSearchPathLeadsToNoSecondTable() throws SQLException {
        execute("CREATE SCHEMA tenant");
        var source = (PGSimpleDataSource) database("awa");
        var table = new DiscoveryTable(source, "tenants", true);
        table.findOrInsert("a", () -> "first");

        source.setCurrentSchema("tenant");
        String message = assertThrows(SQLException.class, table::list).getMessage();

        assertTrue(message.contains("it is in public"), message);
        execute("ALTER TABLE awa_discovery SET SCHEMA tenant");
        assertEquals(1, table.list().size());
    }

    @Test
    void findsTheClusterAmongTheTablesOfManyTenants() throws SQLException {
        try {
            for (int tenant = 1; tenant <= 8; tenant++) {
                execute("CREATE SCHEMA t" + tenant, "SET search_path = t" + tenant, CREATE_TABLE);
            }
            execute("INSERT INTO t8.awa_discovery VALUES ('crowded', 'cluster', 1, '-')");
            var table = new DiscoveryTable(database("awa"), "crowded", true);

            String refusal = assertThrows(SQLException.class, table::list).getMessage();

            assertTrue(refusal.contains("is registered in the schema t8"), refusal);
        } finally {
            execute("DROP SCHEMA IF EXISTS t1, t2, t3, t4, t5, t6, t7, t8 CASCADE");
        }
    }

    @Test
    void tenantThatCannotReadOtherSchemasKeepsTheClusterName() throws SQLException {
        new DiscoveryTable(database("awa"), "isolated", true).findOrInsert("cluster", () -> "first");
        execute("CREATE USER acme; CREATE SCHEMA AUTHORIZATION acme; ALTER USER acme SET search_path = acme");

        assertEquals(List.of(), new DiscoveryTable(database("acme"), "isolated", true).list());
    }

    private static String synchronousCommit(LimitedConnection connection) throws SQLException {
        try (var show = connection.prepare("SHOW synchronous_commit");
                var result = show.executeQuery()) {
            assertTrue(result.next());
            return result.getString(1);
        }
    }
}
