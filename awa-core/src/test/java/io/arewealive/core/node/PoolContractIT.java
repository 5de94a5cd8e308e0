package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
import static io.arewealive.core.node.ApplicationFixture.instance;
import static io.arewealive.core.node.ApplicationFixture.write;
import static io.arewealive.core.node.TestCluster.awaiting;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.kv.KeyValue;
import io.arewealive.status.ProblemCode;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * After a fault of the database, an application with AWA has no more failed queries than a twin without it, and AWA recovers. All pools suffer the
 * same fault at once.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(300)
class PoolContractIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    private static final Duration STALL = Duration.ofSeconds(8);
    private static final int CONCURRENT_QUERIES = 3;
    private static final int ROUNDS = 10;

    /** A pool that never discards a dead connection is unusable after these faults, with or without AWA. */
    private static final Set<Pool> KNOWN = EnumSet.complementOf(EnumSet.of(Pool.UNKNOWN));

    @AutoClose
    private final ApplicationFixture fixture = new ApplicationFixture(DATABASE.server());

    private final List<Twins> applications = new ArrayList<>();

    private record Twins(Pool pool, Awa awa, DataSource shared, DataSource twin) {}

    @BeforeEach
    void dropTable() throws SQLException {
        fixture.execute("DROP TABLE IF EXISTS awa_discovery");
    }

    @AfterEach
    void makeServerWritable() throws SQLException {
        fixture.execute(
                "SET default_transaction_read_only = off",
                "ALTER SYSTEM RESET default_transaction_read_only",
                "SELECT pg_reload_conf()",
                "CHECKPOINT",
                "ALTER ROLE awa RESET default_transaction_read_only");
    }

    @Test
    void stallBreaksNoQueryOfTheApplication() throws Exception {
        start(EnumSet.allOf(Pool.class));

        DATABASE.server().signal("STOP");
        try {
            long end = System.nanoTime() + STALL.toNanos();
            applications.forEach(each -> awaitProblem(each.awa(), ProblemCode.DATABASE_UNAVAILABLE));
            await().atMost(STALL.multipliedBy(10)).until(() -> System.nanoTime() - end >= 0);
        } finally {
            DATABASE.server().signal("CONT");
        }

        assertAll(applications.stream()
                .map(each -> () -> assertEquals(0, failedQueries(each.shared()), each.pool()::toString)));
        assertRecoveryWithoutHarm();
        for (Twins each : applications) {
            each.awa().close();
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Thread.getAllStackTraces().keySet().stream()
                        .noneMatch(thread -> thread.getName().startsWith("awa-jdbc")));
    }

    @Test
    void terminatedSessionsFailNoMoreQueriesThanWithoutAwa() throws Exception {
        start(KNOWN);

        fixture.execute("SELECT pg_terminate_backend(pid) FROM pg_stat_activity"
                + " WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()");
        await().atMost(Duration.ofMinutes(1))
                .until(() -> fixture.count("pg_stat_activity WHERE application_name = 'twin'") == 0);

        assertRecoveryWithoutHarm();
    }

    @Test
    void restartFailsNoMoreQueriesThanWithoutAwa() throws Exception {
        start(KNOWN);

        DATABASE.server().stop();
        DATABASE.server().startServer();

        assertRecoveryWithoutHarm();
    }

    @Test
    void writesResumeAfterFailoverLeavesThePooledSessionsReadOnly() throws Exception {
        start(KNOWN);

        demoteOpenSessions();

        assertRecoveryWithoutHarm();
    }

    @ParameterizedTest
    @EnumSource(names = {"HIKARI", "TOMCAT_11", "DBCP2"})
    void readOnlySessionsAreEvictedThroughAWrapper(Pool pool) throws Exception {
        DataSource source = open(pool, "wrapped");
        Awa awa = fixture.start(instance("a")
                .database(wrap(DataSource.class, source, source.getClass().getClassLoader()))
                .set("awa.datasource.own-connection", "false"));
        write(awa, "before");

        demoteOpenSessions();

        write(awa, "after");
        assertEquals(0, failedQueries(source));
    }

    @Test
    void readOnlyPeriodBreaksNoQueryOfTheApplication() throws Exception {
        start(EnumSet.allOf(Pool.class));

        makeServerReadOnly();
        for (Twins each : applications) {
            KeyValue store = each.awa().keyValue();
            awaiting().until(() -> !store.setText("key", "refused").isDone());
        }

        assertAll(applications.stream()
                .map(each -> () -> assertEquals(0, failedQueries(each.shared()), each.pool()::toString)));
        makeServerWritable();
        assertRecoveryWithoutHarm();
    }

    @ParameterizedTest
    @EnumSource(names = "UNKNOWN", mode = EnumSource.Mode.EXCLUDE)
    void brokenConnectionsCostNoSlotOfThePool(Pool pool) throws Exception {
        DataSource source = open(pool, "broken");

        for (int round = 0; round < ROUNDS; round++) {
            try (var connection = new LimitedConnection(source.getConnection())) {
                assertThrows(
                        SQLException.class,
                        () -> connection
                                .prepare("SELECT pg_terminate_backend(pg_backend_pid())")
                                .execute());
            }
        }

        assertEquals(0, failedQueries(source));
    }

    /** Leaves new sessions writable, because only they read the setting of the role. */
    private void demoteOpenSessions() throws SQLException {
        fixture.execute("ALTER ROLE awa SET default_transaction_read_only = off");
        makeServerReadOnly();
    }

    /** The checkpoint makes sure that the server has read the setting. */
    private void makeServerReadOnly() throws SQLException {
        fixture.execute("ALTER SYSTEM SET default_transaction_read_only = on", "SELECT pg_reload_conf()", "CHECKPOINT");
    }

    /** Hides the classes of a pool and of its connections, as a tracing library does. */
    private static <T> T wrap(Class<T> type, T target, ClassLoader loader) {
        return type.cast(Proxy.newProxyInstance(loader, new Class<?>[] {type}, (self, method, arguments) -> {
            try {
                Object result = method.invoke(target, arguments);
                boolean isLent = method.getName().equals("getConnection");
                return isLent ? wrap(Connection.class, (Connection) result, loader) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        }));
    }

    private void start(Set<Pool> pools) throws Exception {
        for (Pool pool : pools) {
            DataSource shared = open(pool, "shared");
            DataSource twin = open(pool, "twin");
            applications.add(new Twins(
                    pool, fixture.start(instance("a").cluster(pool.name()).database(shared)), shared, twin));
        }
        applications.forEach(each -> write(each.awa(), "before"));
    }

    private DataSource open(Pool pool, String name) throws Exception {
        DataSource source = pool.open(DATABASE.server().url() + "?ApplicationName=" + name, "awa");
        fixture.closeAtEnd(() -> source.getClass().getMethod("close").invoke(source));
        assertEquals(0, failedQueries(source));
        return source;
    }

    private void assertRecoveryWithoutHarm() {
        applications.forEach(each -> assertDoesNotThrow(() -> write(each.awa(), "after"), each.pool()::toString));
        assertAll(applications.stream().map(each -> () -> {
            int with = failedQueries(each.shared());
            int without = failedQueries(each.twin());
            System.out.println(each.pool() + ": " + with + " failed queries with AWA, " + without + " without");
            assertTrue(with <= without, () -> each.pool() + ": " + with + " instead of " + without);
        }));
    }

    private static int failedQueries(DataSource source) {
        int failed = 0;
        for (int round = 0; round < ROUNDS; round++) {
            failed += failedQueries(source, CONCURRENT_QUERIES);
        }
        return failed;
    }

    /** Holds each connection while it takes the next one. A connection whose settings have changed counts as a failure. */
    private static int failedQueries(DataSource source, int count) {
        if (count == 0) {
            return 0;
        }
        int failed = 1;
        try (Connection connection = source.getConnection()) {
            failed += failedQueries(source, count - 1);
            try (Statement statement = connection.createStatement()) {
                statement.execute("SELECT 1");
                boolean isUnchanged = connection.getAutoCommit() && connection.getNetworkTimeout() == 0;
                failed -= isUnchanged ? 1 : 0;
            }
        } catch (SQLException e) {
            // counted
        }
        return failed;
    }
}
