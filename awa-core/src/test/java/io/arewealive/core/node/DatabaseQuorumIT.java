package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvValue;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.DatabaseServer;
import io.arewealive.testkit.JavaDatabase;
import io.arewealive.testkit.MySql;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Whole clusters without data directories, beside real database servers. */
@EnabledOnOs(OS.LINUX)
class DatabaseQuorumIT {
    private final Deque<AutoCloseable> started = new ArrayDeque<>();

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable each : started) {
            each.close();
        }
    }

    static Stream<Named<StartedDatabase.Starter<? extends DatabaseServer>>> otherServers() {
        return Stream.of(
                server("MariaDB", MySql::mariaDb),
                server("MySQL", MySql::mySql),
                server("H2", JavaDatabase::h2),
                server("HSQLDB", JavaDatabase::hsqldb));
    }

    private static <S extends DatabaseServer> Named<StartedDatabase.Starter<? extends DatabaseServer>> server(
            String name, StartedDatabase.Starter<S> starter) {
        return Named.of(name, starter);
    }

    @Test
    void writesOutlastPostgresAndThenAllInstances() throws Exception {
        writesOutlastTheDatabaseAndThenAllInstances((StartedDatabase.Starter<Postgres>) Postgres::start);
    }

    @ParameterizedTest
    @MethodSource("otherServers")
    @Tag("long")
    void writesOutlastTheDatabaseAndThenAllInstances(StartedDatabase.Starter<? extends DatabaseServer> starter)
            throws Exception {
        DatabaseServer server = starter.start().orElseGet(() -> Assumptions.abort("this database is not installed"));
        started.push(server);
        List<Awa> nodes = form(() -> pool(server.url()), "a", "b", "c");
        var acknowledged = new AtomicInteger();
        var isOver = new AtomicBoolean();
        var writer = CompletableFuture.runAsync(() -> {
            while (!isOver.get()) {
                int count = acknowledged.get();
                if (nodes.get(1)
                        .keyValue()
                        .set("key/" + count % 500, value(count))
                        .isDone()) {
                    acknowledged.incrementAndGet();
                }
            }
        });

        awaitMore(acknowledged);
        server.kill();
        assertFalse(nodes.get(2).keyValue().set("refused", KvValue.of("value")).isDone());
        server.startServer();
        awaitMore(acknowledged);
        awaitHealthy(nodes);
        isOver.set(true);
        writer.join();
        nodes.forEach(Awa::close);

        Awa successor = form(() -> pool(server.url()), "d").get(0);
        for (int count = Math.max(0, acknowledged.get() - 500); count < acknowledged.get(); count++) {
            assertEquals(Optional.of(value(count).text()), successor.keyValue().getText("key/" + count % 500));
        }
        assertEquals(1, successor.status().epoch());
    }

    @Test
    void jobsLocksAndKeysOutlastTheTableAndThenAllInstances() throws Exception {
        DataSource database = pool("jdbc:h2:mem:" + UUID.randomUUID());
        Awa first = start(instance(database, "a").keysInDatabase());
        Schedule hourly = Schedule.every(Duration.ofHours(1));
        Stream.of("missed", "paused").forEach(job -> first.failover().schedule(job, hourly, due -> {}));
        awaiting().until(() -> first.status().jobs().size() == 2);
        first.jobs().pause("paused").orElseThrow();
        first.failover().tryLock("import", Duration.ofHours(5)).orElseThrow().closeAfter(Duration.ofHours(5));
        var table = new DiscoveryTable(database, "orders", false);
        Optional<DiscoveryRow> keys = table.find(DiscoveryRow.KEYS);

        try (Connection connection = database.getConnection();
                Statement drop = connection.createStatement()) {
            drop.execute("DROP TABLE awa_discovery");
        }
        awaiting().until(() -> first.keyValue().set("key", KvValue.of("value")).isDone());
        first.close();

        InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(3));
        Awa second = start(instance(database, "a").keysInDatabase().resource(InstantSource.class, later));
        List<String> runs = new CopyOnWriteArrayList<>();
        Stream.of("paused", "missed").forEach(job -> second.failover().schedule(job, hourly, due -> runs.add(job)));
        awaiting().until(() -> runs.contains("missed"));
        assertEquals(Optional.empty(), second.failover().tryLock("import", Duration.ofHours(1)));
        assertEquals(Optional.of("value"), second.keyValue().getText("key"));
        assertEquals(keys, table.find(DiscoveryRow.KEYS));
        assertFalse(runs.contains("paused"));
    }

    @Test
    void leaderTaskContinuesAndWritesWaitWhileThePoolIsExhausted() throws SQLException {
        HikariDataSource database = pool("jdbc:h2:mem:" + UUID.randomUUID());
        List<Awa> nodes = Stream.of("a", "b")
                .map(name -> start(instance(database, name).set("awa.datasource.own-connection", "false")))
                .toList();
        awaitHealthy(nodes);
        Leadership leadership = nodes.get(1).failover().leadership("task");
        awaiting().until(leadership::isLeader);
        OptionalLong token = leadership.token();

        try (Connection one = database.getConnection();
                Connection other = database.getConnection()) {
            assertNotSame(one, other);
            assertFalse(nodes.get(1).keyValue().set("key", KvValue.of("value")).isDone());
        }

        awaiting()
                .until(() ->
                        nodes.get(1).keyValue().set("key", KvValue.of("value")).isDone());
        assertEquals(token, leadership.token());
    }

    private static KvValue value(int count) {
        return KvValue.of(count + "x".repeat(count % 5 * 1_000));
    }

    private static void awaitMore(AtomicInteger count) {
        int before = count.get();
        awaiting().until(() -> count.get() > before + 200);
    }

    private HikariDataSource pool(String url) {
        var pool = new HikariDataSource();
        pool.setJdbcUrl(url);
        pool.setUsername("awa");
        pool.setPassword("");
        pool.setAutoCommit(false);
        pool.setMaximumPoolSize(2);
        started.push(pool);
        return pool;
    }

    private static AwaBuilder instance(DataSource database, String name) {
        return Awa.builder()
                .cluster("orders")
                .name(name)
                .host("127.0.0.1")
                .port(0)
                .inMemory()
                .database(database)
                .set("awa.store", "none");
    }

    private Awa start(AwaBuilder builder) {
        Awa awa = builder.start();
        started.push(awa);
        return awa;
    }

    private List<Awa> form(Supplier<DataSource> pools, String... names) {
        List<Awa> nodes =
                Stream.of(names).map(name -> start(instance(pools.get(), name))).toList();
        awaitHealthy(nodes);
        return nodes;
    }

    private static void awaitHealthy(List<Awa> nodes) {
        awaiting()
                .untilAsserted(() -> nodes.stream()
                        .map(Awa::status)
                        .forEach(status -> assertTrue(
                                status.synced()
                                        && status.voters().size() == nodes.size()
                                        && status.problems().stream().allMatch(DatabaseQuorumIT::isHarmless),
                                status.problems()::toString)));
    }

    /** Other tests may starve a node of CPU time, after which it keeps the long lease for ten minutes. */
    private static boolean isHarmless(Problem problem) {
        return problem.code() == ProblemCode.LONG_LEASE || problem.message().contains("only voter");
    }
}
