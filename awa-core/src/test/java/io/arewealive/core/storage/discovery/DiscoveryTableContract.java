package io.arewealive.core.storage.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Bytes;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.consensus.raft.LogBlock;
import io.arewealive.core.consensus.raft.LogHead;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.consensus.raft.SnapshotMeta;
import io.arewealive.core.consensus.raft.StoredLog;
import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.SchemaName;
import io.arewealive.core.storage.database.UnsafeTableException;
import io.arewealive.core.storage.pool.Connections;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of the discovery table in every database. */
abstract class DiscoveryTableContract {
    static final String CREATE_TABLE =
            new DiscoverySql(DatabaseProduct.OTHER, ConfiguredSchema.DEFAULT_TABLE).createTableForOperators();

    private final String cluster = UUID.randomUUID().toString();

    /** Returns the database for a user; {@code awa} is its administrator. */
    abstract DataSource database(String user) throws SQLException;

    /** Returns the statement that creates the user {@code app}. */
    abstract String createUser();

    private DiscoveryTable table() throws SQLException {
        return new DiscoveryTable(database("awa"), cluster, true);
    }

    final void execute(String... statements) throws SQLException {
        try (Connection connection = database("awa").getConnection();
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** The error for a missing table names such tables. */
    @AfterEach
    void dropTablesInOtherSchemas() throws SQLException {
        try (var connection = new LimitedConnection(database("awa").getConnection())) {
            for (String name : SchemaName.othersWith(connection, "awa_discovery")) {
                execute("DROP TABLE "
                        + SchemaName.find(connection, name).orElseThrow().sql() + ".awa_discovery");
            }
        }
    }

    private DiscoveryTable tableIn(String schema, boolean createsTable) throws SQLException {
        return new DiscoveryTable(
                Connections.borrowedFrom(database("awa")),
                cluster,
                createsTable,
                Optional.of(schema),
                Optional.empty(),
                System::nanoTime);
    }

    /** Creates a schema with a quoted name, as Flyway does, and returns that name. */
    private String createSchema(String name) throws SQLException {
        try (Connection connection = database("awa").getConnection()) {
            String quote = connection.getMetaData().getIdentifierQuoteString();
            execute("CREATE SCHEMA " + quote + name + quote);
            return quote + name + quote;
        }
    }

    @ParameterizedTest
    @CsvSource({"migrated, migrated", "UPPER_CASE, upper_case", "with-dash, with-dash"})
    void usesTheMigratedTableOfTheConfiguredSchema(String stored, String setting) throws SQLException {
        execute(
                "DROP TABLE IF EXISTS awa_discovery",
                CREATE_TABLE.replace("awa_discovery", createSchema(stored) + ".awa_discovery"));
        String advice = assertThrows(SQLException.class, new DiscoveryTable(database("awa"), cluster, false)::list)
                .getMessage();
        assertTrue(advice.contains("exists in " + stored + "; set awa.discovery.schema"), advice);
        DiscoveryTable table = tableIn(setting, false);
        var key = new LogBlock.Key(9, 5);
        Map<LogBlock.Key, LogBlock> blocks = Map.of(key, new LogBlock.Entries(LogBlock.Key.NONE, 1, 1, List.of()));

        DiscoveryRow row = table.findOrInsert("a", () -> "first");
        assertTrue(table.change(List.of(put("a", row.revision(), 2))).applied());
        table.execute(
                new LogRequest.Write(new LogWrite(0, LogHead.blank(5, UUID.randomUUID(), Epoch.FIRST, 9), blocks)));

        assertEquals(new LogAnswer.Blocks(blocks), table.execute(new LogRequest.Read(key)));
        assertEquals(new LogAnswer.Done(true), table.execute(new LogRequest.Discard(10)));
        assertThrows(SQLException.class, () -> execute("SELECT * FROM awa_discovery"));
    }

    @Test
    void schemaSettingStartsNoSecondCluster() throws SQLException {
        DiscoveryRow row = table().findOrInsert("cluster", () -> "running");
        String target = createSchema("target") + ".awa_discovery";
        DiscoveryTable table = tableIn("target", true);

        String refusal = assertThrows(SQLException.class, table::list).getMessage();

        assertTrue(refusal.contains("would start a second cluster"), refusal);
        execute(
                CREATE_TABLE.replace("awa_discovery", target),
                "INSERT INTO " + target + " SELECT * FROM awa_discovery",
                "DROP TABLE awa_discovery");
        assertEquals(List.of(row), table.list());
    }

    @Test
    void changedSchemaSettingStartsNoSecondCluster() throws SQLException {
        createSchema("older");
        createSchema("newer");
        tableIn("older", true).findOrInsert("cluster", () -> "running");

        String refusal =
                assertThrows(SQLException.class, tableIn("newer", true)::list).getMessage();

        assertTrue(refusal.contains("is registered in the schema older"), refusal);
        var otherTenant = new DiscoveryTable(
                Connections.borrowedFrom(database("awa")),
                cluster + "-2",
                true,
                Optional.of("newer"),
                Optional.empty(),
                System::nanoTime);
        assertEquals(List.of(), otherTenant.list());
    }

    @Test
    void schemaSettingMayNameTheDefaultSchemaOfARunningCluster() throws SQLException {
        DiscoveryRow row = table().findOrInsert("cluster", () -> "running");

        try (Connection connection = database("awa").getConnection()) {
            String schema = Objects.requireNonNullElse(connection.getSchema(), connection.getCatalog());
            assertEquals(List.of(row), tableIn(schema, true).list());
        }
    }

    @Test
    void createsTheTableOnceTheConfiguredSchemaExists() throws SQLException {
        DiscoveryTable table = tableIn("later", true);
        String refusal = assertThrows(SQLException.class, table::list).getMessage();
        assertTrue(refusal.contains("the schema later does not exist"), refusal);

        String created = createSchema("later") + ".awa_discovery";

        assertEquals("first", table.findOrInsert("a", () -> "first").content());
        execute(
                "DROP TABLE " + created,
                CREATE_TABLE.replace("awa_discovery", created).replaceFirst(", PRIMARY KEY.*", ")"));
        assertThrows(UnsafeTableException.class, () -> table.change(List.of(put("a", 0, 1))));
    }

    private static RowChange put(String key, long expected, long revision) {
        return RowChange.put(expected, new DiscoveryRow(key, revision, "content"));
    }

    @Test
    void makesAllChangesOrNone() throws SQLException {
        DiscoveryTable table = table();
        DiscoveryRow row = table.findOrInsert("b", () -> "first");

        for (RowChange conflict : List.of(
                put("b", 0, 5), put("b", 2, 5), put("c", 1, 5), RowChange.delete(new DiscoveryRow("b", 2, "")))) {
            assertEquals(
                    new DiscoveryAnswer.Listed(false, List.of(row)), table.change(List.of(put("a", 0, 1), conflict)));
        }
        assertEquals(
                new DiscoveryAnswer.Listed(true, List.of(new DiscoveryRow("a", 1L << 59, "content"))),
                table.change(List.of(put("a", 0, 1L << 59), RowChange.delete(row))));
        assertEquals(List.of(), new DiscoveryTable(database("awa"), "other", true).list());
    }

    @Test
    void createsNoTableIfThatIsForbidden() throws SQLException {
        execute("DROP TABLE IF EXISTS awa_discovery");

        String refusal = assertThrows(SQLException.class, new DiscoveryTable(database("awa"), cluster, false)::list)
                .getMessage();

        assertTrue(refusal.endsWith(CREATE_TABLE), refusal);
    }

    @Test
    void insertsNothingUntilTheTableHasUniqueIndex() throws SQLException {
        DiscoveryTable table = table();
        table.list();
        execute(
                "DROP TABLE awa_discovery",
                CREATE_TABLE.replaceFirst(", PRIMARY KEY.*", ")"),
                "CREATE INDEX plain ON awa_discovery (entry_key)");
        try {
            assertThrows(UnsafeTableException.class, () -> table.change(List.of(put("a", 0, 1))));
        } finally {
            execute("CREATE UNIQUE INDEX instead ON awa_discovery (entry_key, cluster_name)");
        }

        assertTrue(table.change(List.of(put("a", 0, 1))).applied());
    }

    @Test
    void keepsNamesApartThatDifferInCase() throws SQLException {
        for (String name : List.of("a" + cluster, "A" + cluster)) {
            assertEquals(
                    name,
                    new DiscoveryTable(database("awa"), name, true)
                            .findOrInsert("cluster", () -> name)
                            .content());
        }
    }

    @Test
    void writesReadsAndDiscardsBlocksOfManyRows() throws SQLException {
        DiscoveryTable table = table();
        table.list();
        var first = new LogBlock.Key(9, 5);
        var second = new LogBlock.Key(10, 5);
        LogBlock large =
                new LogBlock.SnapshotPart(LogBlock.Key.NONE, SnapshotMeta.EMPTY, 0, Bytes.owning(new byte[1_500_000]));
        LogBlock small = new LogBlock.Entries(first, 1, 1, List.of());
        LogHead head = LogHead.blank(5, UUID.randomUUID(), Epoch.FIRST, 10);
        var write = new LogRequest.Write(new LogWrite(0, head, Map.of(first, large, second, small)));
        var rival = new LogRequest.Write(new LogWrite(0, LogHead.blank(6, head.clusterId(), Epoch.FIRST, 0), Map.of()));

        assertEquals(new LogAnswer.Done(true), table.execute(write));
        assertEquals(new LogAnswer.Done(true), table.execute(write), "a repetition");
        assertEquals(new LogAnswer.Done(false), table.execute(rival));
        assertEquals(new LogAnswer.Done(true), table.execute(new LogRequest.Write(LogWrite.checkOf(head))));
        assertEquals(
                new LogAnswer.Done(false),
                table.execute(
                        new LogRequest.Write(LogWrite.checkOf(rival.write().head()))));
        assertEquals(List.of(LogCodec.rowOf(head)), table.list());
        assertEquals(new LogAnswer.Blocks(Map.of(first, large)), table.execute(new LogRequest.Read(first)));

        assertEquals(new LogAnswer.Done(true), table.execute(new LogRequest.Discard(10)));
        assertEquals(
                new LogAnswer.Blocks(Map.of(first, large)),
                table.execute(new LogRequest.Read(first)),
                "the stored head may still need the block");

        var snapshot = new StoredLog.Snapshot(1, 0, LogBlock.Key.NONE, 10);
        var log = new StoredLog(Epoch.FIRST, snapshot, head.log().tail(), Optional.empty(), 0, 0, false);
        var next = new LogHead(99, head.clusterId(), Epoch.FIRST, 1, Optional.empty(), 10, log);
        table.execute(new LogRequest.Write(new LogWrite(head.revision(), next, Map.of())));
        assertEquals(new LogAnswer.Done(false), table.execute(new LogRequest.Discard(10)));
        assertEquals(new LogAnswer.Blocks(Map.of()), table.execute(new LogRequest.Read(first)));
        assertEquals(new LogAnswer.Done(true), table.execute(new LogRequest.Discard(10)));
        assertEquals(new LogAnswer.Blocks(Map.of(second, small)), table.execute(new LogRequest.Read(second)));
    }

    @Test
    void oneOfSeveralConcurrentClaimsSucceeds() throws Exception {
        execute("DROP TABLE IF EXISTS awa_discovery");
        DiscoveryTable table = table();
        ExecutorService threads = Executors.newFixedThreadPool(4);
        try {
            for (int round = 0; round < 6; round++) {
                RowChange claim = put("cluster", round, round + 1L);
                var start = new java.util.concurrent.CyclicBarrier(4);
                Callable<Boolean> node = () -> {
                    // H2 shows a new table a moment before its primary key. A node then tries again.
                    Awaitility.await()
                            .atMost(Duration.ofSeconds(30))
                            .pollInSameThread()
                            .pollDelay(Duration.ZERO)
                            .ignoreException(UnsafeTableException.class)
                            .until(() -> table.list() != null);
                    start.await(1, TimeUnit.MINUTES);
                    return table.change(List.of(claim, put("a/" + UUID.randomUUID(), 0, 1)))
                            .applied();
                };
                int winners = 0;
                for (Future<Boolean> applied : threads.invokeAll(Collections.nCopies(4, node))) {
                    winners += applied.get() ? 1 : 0;
                }
                assertEquals(1, winners);
                assertEquals(round + 2, table.list().size());
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** The states are those of a serialization failure, a deadlock, a lost connection, a full disk, and constraints that a trigger violates. */
    @ParameterizedTest
    @ValueSource(strings = {"40001", "40P01", "08006", "53100", "23000", "23505"})
    void headNeverNamesAMissingBlockWhicheverStatementFails(String state) throws SQLException {
        var key = new LogBlock.Key(9, 5);
        Map<LogBlock.Key, LogBlock> blocks = Map.of(key, new LogBlock.Entries(LogBlock.Key.NONE, 1, 1, List.of()));
        var write = new LogRequest.Write(new LogWrite(0, LogHead.blank(5, UUID.randomUUID(), Epoch.FIRST, 9), blocks));
        for (int statement = 1; statement <= 6; statement++) {
            var left = new AtomicInteger();
            var table = new DiscoveryTable(failing(left, state), cluster + statement, true);
            table.list();
            left.set(statement);

            boolean isConfirmed;
            try {
                isConfirmed = table.execute(write).equals(new LogAnswer.Done(true));
            } catch (SQLException e) {
                isConfirmed = false;
            }

            left.set(0);
            boolean hasHead = !table.list().isEmpty();
            assertTrue(hasHead || !isConfirmed, "statement " + statement);
            assertTrue(
                    !hasHead || table.execute(new LogRequest.Read(key)).equals(new LogAnswer.Blocks(blocks)),
                    "statement " + statement);
        }
    }

    /** Returns a database that counts its statements down, and refuses the one that reaches 0. */
    private DataSource failing(AtomicInteger left, String state) {
        return proxy(DataSource.class, (source, open, none) -> {
            Connection real = database("awa").getConnection();
            return proxy(Connection.class, (self, method, arguments) -> {
                if (method.getName().equals("prepareStatement") && left.decrementAndGet() == 0) {
                    throw new SQLException("refused by the test", state);
                }
                try {
                    return method.invoke(real, arguments);
                } catch (InvocationTargetException e) {
                    throw e.getCause();
                }
            });
        });
    }

    @Test
    void userWithoutDdlRightsNeedsOnlyTheDocumentedSql() throws Exception {
        String page = Files.readString(Path.of("../docs/discovery.md"));
        String[] sql = Stream.of(page.split("```sql", -1))
                .skip(1)
                .map(block -> block.split(";\\s*```", -1)[0])
                .toArray(String[]::new);
        execute(sql[0]); // as in a test database, where the user does not exist
        execute("DROP TABLE awa_discovery", createUser());
        var table = new DiscoveryTable(database("app"), cluster, true);
        String refusal = assertThrows(SQLException.class, table::list).getMessage();
        assertTrue(
                refusal.matches(
                        "(?i)it can neither be read \\(.*awa_discovery.*\\) nor created \\(.+\\); create it .*"),
                refusal);
        assertTrue(refusal.endsWith(CREATE_TABLE), refusal);
        execute(sql);
        execute(sql);

        DiscoveryRow row = table.findOrInsert("a", () -> "first");
        assertTrue(table.change(List.of(RowChange.delete(row), put("b", 0, 1))).applied());
        assertTrue(table.change(List.of(put("b", 1, 2))).applied());
        assertEquals(CREATE_TABLE.replace(" ", ""), sql[0].replaceAll("\\s", ""));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void returnsPooledConnectionsAsTheyWere(boolean autoCommit) throws SQLException {
        try (Connection connection = database("awa").getConnection()) {
            connection.setAutoCommit(autoCommit);
            Connection pooled = proxy(
                    Connection.class,
                    (self, method, arguments) ->
                            method.getName().equals("close") ? null : method.invoke(connection, arguments));
            table().list();

            DiscoveryRow row = new DiscoveryTable(
                            proxy(DataSource.class, (self, method, arguments) -> pooled), cluster, true)
                    .findOrInsert("a", () -> "first");

            assertEquals(List.of(row), table().list());
            assertEquals(autoCommit, connection.getAutoCommit());
            assertEquals(0, connection.getNetworkTimeout());
            assertEquals(0, connection.createStatement().getQueryTimeout());
        }
    }

    static <T> T proxy(Class<T> type, java.lang.reflect.InvocationHandler handler) {
        return type.cast(java.lang.reflect.Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (self, method, arguments) -> {
                    try {
                        return handler.invoke(self, method, arguments);
                    } catch (InvocationTargetException e) {
                        throw e.getCause();
                    }
                }));
    }
}
