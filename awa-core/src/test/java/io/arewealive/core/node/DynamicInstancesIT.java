package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.StartException;
import io.arewealive.config.ConfigException;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvValue;
import io.arewealive.node.Node;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances that find each other without a list of addresses, started with the public builder. */
class DynamicInstancesIT {
    private final List<Awa> started = new ArrayList<>();
    private final JdbcDataSource database = new JdbcDataSource();

    @TempDir
    private Path home;

    DynamicInstancesIT() {
        database.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        database.setUser("SA");
    }

    @AfterEach
    void closeAll() {
        started.forEach(Awa::close);
    }

    private AwaBuilder instance(String name) {
        return Awa.builder()
                .cluster("orders")
                .name(name)
                .host("127.0.0.1")
                .data(home.resolve(name))
                .set("awa.store", "none");
    }

    private AwaBuilder withDatabase(String name) {
        return instance(name).port(0).database(database).set("awa.discovery.timeout", "6s");
    }

    private AwaBuilder withMajority(String name) {
        return withDatabase(name).set("awa.discovery.quorum", "instances");
    }

    private Awa start(AwaBuilder builder) {
        Awa awa = builder.start();
        started.add(awa);
        return awa;
    }

    private static void awaitVoters(Awa... nodes) {
        for (Awa awa : nodes) {
            awaiting()
                    .untilAsserted(() -> assertTrue(
                            awa.status().synced() && awa.status().voters().size() == nodes.length,
                            awa.status()::toString));
        }
    }

    private List<String> query(String sql) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Connection connection = database.getConnection();
                ResultSet rows = connection.createStatement().executeQuery(sql)) {
            while (rows.next()) {
                values.add(rows.getString(1));
            }
        }
        return values;
    }

    @Test
    void oneTableProvidesAddressesKeysAndLog() throws SQLException {
        Awa one = start(withDatabase("one").keysInDatabase());
        Awa two = start(Awa.builder()
                .cluster("orders")
                .name("two")
                .host("127.0.0.1")
                .port(0)
                .inMemory()
                .database(database)
                .keysInDatabase());

        awaitVoters(one, two);

        assertEquals("tls", two.status().security());
        closeAll();
        assertEquals(
                List.of("AWA_DISCOVERY"),
                query("SELECT table_name FROM information_schema.tables WHERE table_schema = 'PUBLIC'"));
        assertFalse(Files.exists(home.resolve("one/cluster-keys.p12")));
    }

    @Test
    void instanceThatHasLeftContinuesWithItsDataAndMakesUpMissedRun() {
        Awa one = start(withMajority("one"));
        Awa two = start(withMajority("two"));
        awaitVoters(one, two);
        Schedule hourly = Schedule.every(Duration.ofHours(1));
        one.failover().schedule("report", hourly, JobOptions.DEFAULT.withFixedDelay(), run -> {});
        awaiting().until(() -> !one.status().jobs().isEmpty());
        one.keyValue().set("key", KvValue.of("value")).orElseThrow();
        one.close();
        awaitVoters(two);
        for (int change = 0; change < 5; change++) {
            two.jobs().pause("report").orElseThrow();
        }
        long token = two.keyValue().grant(Duration.ofMinutes(1)).orElseThrow().lease();
        two.close();

        InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(3));
        Awa again = start(withMajority("one").resource(InstantSource.class, later));
        again.failover().schedule("report", hourly, JobOptions.DEFAULT.withFixedDelay(), run -> {});
        awaitVoters(again);
        awaiting().until(() -> again.status().jobs().get(0).lastSuccess().isPresent());
        assertTrue(again.keyValue().grant(Duration.ofMinutes(1)).orElseThrow().lease() > token);
        Awa returned = start(withMajority("two").resource(InstantSource.class, later));
        awaitVoters(again, returned);
        awaiting()
                .untilAsserted(() ->
                        assertEquals(again.status().jobs(), returned.status().jobs()));
        assertTrue(again.keyValue().unset("key").isDone());
    }

    @Test
    void lockIsLostWhenTheTableNamesAnotherCluster() throws SQLException {
        Awa awa = start(withDatabase("one"));
        awaitVoters(awa);
        ClusterLock lock = awa.failover().tryLock("import", Duration.ofHours(1)).orElseThrow();
        assertTrue(lock.isHeld());

        var table = new DiscoveryTable(database, "orders", true);
        var other =
                new DiscoveryRow(ClusterEntry.KEY, 1, new ClusterEntry(UUID.randomUUID(), Epoch.FIRST, 0).content());
        assertTrue(table.change(List.of(
                        RowChange.put(table.find(ClusterEntry.KEY).orElseThrow().revision(), other)))
                .applied());

        awaiting().until(() -> !lock.isHeld());
    }

    @Test
    void instancesTakeThePortsOfTheirBootstrapList() {
        String[] list = Ports.free(3).stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);

        Awa[] nodes = Stream.of("a", "b", "c")
                .map(name -> start(instance(name).bootstrap(list)))
                .toArray(Awa[]::new);

        awaitVoters(nodes);
        assertEquals(
                List.of(list),
                nodes[0].nodes().list().stream().map(Node::address).toList());
    }

    @Test
    void expectedInstancesFormOneCluster() {
        String address = "127.0.0.1:" + Ports.free();
        Awa first = start(instance("a").join(address).expectedInstances(3));
        Awa second = start(instance("b").port(0).join(address).expectedInstances(3));
        awaiting().until(() -> first.status().problems().toString().contains("2 of the 3 instances"));

        awaitVoters(first, second, start(instance("c").port(0).join(address).expectedInstances(3)));
    }

    @ParameterizedTest
    @CsvSource({
        "false, awa.discovery, database, builder.database(dataSource)",
        "false, awa.discovery.recover, true, requires a database",
        "false, awa.discovery.keys, database, requires a database",
        "false, awa.expected-instances, 3, requires awa.join",
        "true, awa.first, true, remove awa.first",
        "true, awa.expected-instances, 3, the database decides",
        "true, awa.store, datasource, builder.store(dataSource)"
    })
    void refusesContradictorySettings(boolean hasDatabase, String key, String value, String message) {
        AwaBuilder builder = (hasDatabase ? withDatabase("a") : instance("a")).set(key, value);

        String refusal =
                assertThrows(ConfigException.class, () -> start(builder)).getMessage();

        assertTrue(refusal.contains(message), refusal);
    }

    @Test
    void messagesNameJavaCalls() {
        Awa awa = start(withDatabase("one"));
        awaitVoters(awa);
        awa.nodes().add("absent", "127.0.0.1", Ports.free()).orElseThrow();

        String refusal = awa.nodes().delete(NodeId.random(), false).message();

        assertTrue(refusal.contains("nodes().list()"), refusal);
        awaiting().until(() -> awa.status().problems().toString().contains("awa node delete"));
    }

    @Test
    void defaultDirectoryIsHiddenFromGitAndSetAsideForAnotherDatabase() throws IOException {
        var sqlite = new org.sqlite.SQLiteDataSource();
        sqlite.setUrl("jdbc:sqlite:" + home.resolve("orders.db"));
        Path directory = home.resolve("awa-data/orders/one");
        Awa before = start(withDatabase("one").data(directory).database(sqlite));
        Awa other = start(withDatabase("two"));
        awaitVoters(before);
        awaitVoters(other);
        before.close();

        awaitVoters(other, start(withDatabase("one").data(directory)));
        assertTrue(Files.exists(home.resolve("awa-data/.former/" + before.id() + "/identity")));
        assertEquals("*\n", Files.readString(home.resolve("awa-data/.gitignore")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void experimentWithAnEmptyDatabaseDoesNotOverwriteTheSharedOne(boolean usesDefaultDirectory) {
        Path directory = home.resolve(usesDefaultDirectory ? "awa-data/orders/laptop" : "laptop");
        Awa first = setOwnerAndClose(withDatabase("laptop").data(directory), "first");
        setOwnerAndClose(withDatabase("server"), "server");
        setOwnerAndClose(withDatabase("laptop").data(directory).database(emptyDatabase()), "experiment");

        try (Awa laptop = start(withDatabase("laptop").data(directory))) {
            if (usesDefaultDirectory) {
                awaitVoters(laptop);
                assertEquals(Optional.of("server"), laptop.keyValue().getText("owner"));
                assertTrue(Files.exists(home.resolve("awa-data/.former/" + first.id() + "/lineage")));
            } else {
                awaiting().until(() -> laptop.status().problems().toString().contains("would overwrite writes"));
            }
        }

        Awa fresh = start(withDatabase("fresh"));
        awaitVoters(fresh);
        assertEquals(Optional.of("server"), fresh.keyValue().getText("owner"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void experimentIsKeptOutAlthoughNobodyWroteInBetween(boolean usesDefaultDirectory) {
        Path directory = home.resolve(usesDefaultDirectory ? "awa-data/orders/laptop" : "laptop");
        Awa first = setOwnerAndClose(withDatabase("laptop").data(directory), "first");
        setOwnerAndClose(withDatabase("laptop").data(directory).database(emptyDatabase()), "experiment");

        try (Awa laptop = start(withDatabase("laptop").data(directory))) {
            if (usesDefaultDirectory) {
                awaitVoters(laptop);
                assertTrue(Files.exists(home.resolve("awa-data/.former/" + first.id() + "/lineage")));
            } else {
                awaiting().until(() -> laptop.status().problems().toString().contains("would overwrite writes"));
            }
        }

        Awa fresh = start(withDatabase("fresh"));
        awaitVoters(fresh);
        assertEquals(Optional.of("first"), fresh.keyValue().getText("owner"));
    }

    @Test
    void directoryThatWasSetAsideCanBeAdopted() throws IOException, SQLException {
        Path directory = home.resolve("awa-data/orders/laptop");
        Awa first = setOwnerAndClose(withDatabase("laptop").data(directory), "first");
        setOwnerAndClose(withDatabase("laptop").data(directory).database(emptyDatabase()), "moved");
        setOwnerAndClose(withDatabase("laptop").data(directory), "discarded");

        Files.move(directory, home.resolve("discarded"));
        Files.move(home.resolve("awa-data/.former/" + first.id()), directory);
        try (Connection connection = database.getConnection();
                Statement statement = connection.createStatement()) {
            statement.executeUpdate("DELETE FROM awa_discovery WHERE cluster_name IN ('orders', 'orders/log')");
        }
        Awa laptop = start(withDatabase("laptop").data(directory));

        awaitVoters(laptop);
        assertEquals(first.id(), laptop.id());
        assertEquals(Optional.of("moved"), laptop.keyValue().getText("owner"));
    }

    private static JdbcDataSource emptyDatabase() {
        var empty = new JdbcDataSource();
        empty.setUrl("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
        return empty;
    }

    private Awa setOwnerAndClose(AwaBuilder builder, String owner) {
        try (Awa awa = start(builder)) {
            awaitVoters(awa);
            awa.keyValue().setText("owner", owner).orElseThrow();
            return awa;
        }
    }

    @Test
    void readOnlyDatabaseStopsStartThatFailsFast() throws SQLException {
        var readOnly = new JdbcDataSource();
        readOnly.setUrl("jdbc:h2:" + home.resolve("replica"));
        assertEquals(List.of(), new DiscoveryTable(readOnly, "orders", true).listIfWritable());
        readOnly.setUrl(readOnly.getUrl() + ";ACCESS_MODE_DATA=r");
        try (Connection keptOpen = readOnly.getConnection()) {
            assertTrue(keptOpen.isReadOnly());

            var failure = assertThrows(
                    StartException.class,
                    () -> start(withDatabase("one").database(readOnly).failFast()));

            assertTrue(failure.getMessage().contains("the DataSource is read-only"), failure::getMessage);
        }
    }
}
