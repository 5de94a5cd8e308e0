package io.arewealive.core.storage.pool;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.arewealive.core.base.thread.Threads;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableQuery;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.Processes;
import io.arewealive.testkit.StartedDatabase;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

@EnabledOnOs(OS.LINUX)
class HostConnectionsIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    private static final Duration SHORT = Duration.ofMillis(200);
    private static final Duration LONG = Duration.ofHours(1);
    private static final String PID = "SELECT pg_backend_pid()";

    private final String user = "u" + UUID.randomUUID().toString().substring(0, 8);
    private final Threads threads = new Threads(user, System::nanoTime);
    private final Deque<AutoCloseable> opened = new ArrayDeque<>();
    private final HikariDataSource pool = pool();
    private volatile boolean isNeeded = true;
    private volatile Dependence dependence = Dependence.NONE;

    @BeforeEach
    void createUser() throws SQLException {
        administer("CREATE USER " + user + "; CREATE SCHEMA s" + user + " AUTHORIZATION " + user);
    }

    @AfterEach
    void closeLeavesNothing() throws Exception {
        for (AutoCloseable each : opened) {
            each.close();
        }
        awaitSessions(0);
        await(() -> Thread.getAllStackTraces().keySet().stream().noneMatch(threads::owns));
    }

    @Test
    void usesSchemaAndInitialSqlOfThePool() throws SQLException {
        pool.setSchema("s" + user);
        pool.setConnectionInitSql("SET application_name = 'shop'");
        exhaust(pool);
        var connections = connections(pool, LONG);

        assertEquals("s" + user, query(connections, "SELECT current_schema"));
        assertEquals("shop", query(connections, "SHOW application_name"));
    }

    /** The pool reports only its own connections as leaks. */
    @Test
    void keepsNoConnectionOfThePool() throws SQLException {
        query(connections(pool, LONG), PID);

        awaitSessions(2);
        assertEquals(0, pool.getHikariPoolMXBean().getActiveConnections());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void renewsWithTheCurrentCredentials(boolean hasProvider) throws SQLException {
        var provided = new AtomicReference<>(user);
        if (hasProvider) {
            pool.setCredentialsProvider(() -> Credentials.of(provided.get(), ""));
        }
        exhaust(pool);
        var connections = connections(pool, SHORT);
        assertEquals(user, query(connections, "SELECT current_user"));

        Consumer<String> rotation = hasProvider ? provided::set : pool::setUsername;
        rotation.accept("awa");

        await(() -> query(connections, "SELECT current_user").equals("awa"));
        awaitSessions(1);
    }

    @Test
    void leavesFormerPrimaryThatOnlyAnswersReads() throws SQLException {
        exhaust(pool);
        var connections = connections(pool, LONG);
        String write = "CREATE TABLE s" + user + ".t (id INT)";
        query(connections, "SET default_transaction_read_only = on");

        assertThrows(SQLException.class, () -> query(connections, write));

        query(connections, write);
    }

    @Test
    void oneFailureIsEnoughToSkipAllDeadConnectionsOfThePool() throws SQLException {
        pool.setMaximumPoolSize(5);
        isNeeded = false;
        var connections = connections(pool, LONG);
        query(connections, PID);
        awaitSessions(5);
        await(() -> pool.getHikariPoolMXBean().getIdleConnections() == 5);
        // HikariCP does not validate a connection that was used a moment ago. Other pools never do.
        List<Connection> all = new ArrayList<>();
        for (int i = 0; i < 5; i++) {
            all.add(pool.getConnection());
        }
        administer(
                "SELECT COUNT(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity WHERE usename = '" + user + "'");
        for (Connection each : all) {
            each.close();
        }

        int failures = 0;
        for (int i = 0; i < 5; i++) {
            try {
                query(connections, PID);
            } catch (SQLException e) {
                failures++;
            }
        }

        assertTrue(failures <= 1, failures + " requests failed");
    }

    @Test
    void reportsARefusedLoginInsteadOfWaitingForThePool() throws SQLException {
        pool.setConnectionTimeout(LONG.toMillis());
        var connections = connections(pool, LONG);
        query(connections, PID);
        awaitSessions(2);
        administer("ALTER USER " + user + " NOLOGIN");
        administer(
                "SELECT COUNT(pg_terminate_backend(pid, 60000)) FROM pg_stat_activity WHERE usename = '" + user + "'");

        await(() -> String.valueOf(assertThrows(SQLException.class, () -> query(connections, PID))
                        .getMessage())
                .contains("not permitted to log in"));
    }

    @Test
    @Tag("long")
    void leavesServerThatNoLongerAnswers() throws SQLException {
        exhaust(pool);
        var connections = connections(pool, LONG);
        String previous = query(connections, PID);
        assertTrue(Processes.signal(Long.parseLong(previous), "STOP"));
        opened.push(() -> Processes.signal(Long.parseLong(previous), "CONT"));

        await(() -> !query(connections, PID).equals(previous));
    }

    @Test
    void yieldsItsConnectionIfThePoolCannotGrowBesideIt() throws SQLException {
        administer("ALTER USER " + user + " CONNECTION LIMIT 2");
        pool.setMaximumPoolSize(2);
        pool.setConnectionTimeout(LONG.toMillis());
        var connections = connections(pool, LONG);
        pool.setMinimumIdle(0);
        exhaust(pool);
        query(connections, PID);

        var second = new FutureTask<>(() -> pool.getConnection());
        threads.single("application", second).start();
        var requests = new FutureTask<>(() -> {
            while (!second.isDone()) {
                query(connections, PID);
            }
            return true;
        });
        threads.single("requests", requests).start();
        opened.push(() -> requests.cancel(true));
        opened.push(() -> second.cancel(true));

        await(second::isDone);
        assertTrue(problemOfWait(connections).contains("too many connections"));
    }

    @Test
    void givesWayAtTheLimitOnlyWhileItCanBorrow() throws SQLException {
        administer("ALTER USER " + user + " CONNECTION LIMIT 2");
        dependence = Dependence.LEASES;
        Connection held = exhaust(pool);
        var connections = connections(pool, Duration.ofSeconds(3));
        String own = query(connections, PID);
        await(() -> {
            connections.testLimit();
            return query(connections, PID).equals(own) && connections.limit().isPresent();
        });
        assertEquals(own, query(connections, PID));

        held.close();
        await(() -> !query(connections, PID).equals(own));
        awaitSessions(1);

        exhaust(pool);
        assertEquals("1", query(connections, "SELECT 1"), "it takes a connection again");

        administer("ALTER USER " + user + " CONNECTION LIMIT 3");
        await(() -> !query(connections, PID).isEmpty() && connections.limit().isEmpty());
    }

    @ParameterizedTest
    @EnumSource(names = {"WORK", "LEASES"})
    void keepsAConnectionThatWorkDependsOnWhileNoInstanceLacksOne(Dependence level) throws SQLException {
        administer("ALTER USER " + user + " CONNECTION LIMIT 2");
        dependence = level;
        var logins = new AtomicInteger();
        pool.setCredentialsProvider(() -> {
            logins.incrementAndGet();
            return Credentials.of(user, "");
        });
        Connection held = exhaust(pool);
        var connections = connections(pool, Duration.ofSeconds(1));
        String own = query(connections, PID);
        held.close();
        int before = logins.get();

        await(() -> query(connections, PID).equals(own) && logins.get() > before + 2);

        assertEquals(own, query(connections, PID));
        assertTrue(connections.limit().isEmpty());
    }

    @Test
    void cancelledStatementSuggestsALock() throws SQLException {
        var connections = connections(pool, LONG);
        var failure = assertThrows(
                SQLException.class,
                () -> query(connections, "SELECT pg_cancel_backend(pg_backend_pid()), pg_sleep(60)"));
        assertTrue(failure.getMessage().contains("another session holds a lock"), failure::toString);
    }

    @Test
    void abandonedRequestIsNoSignOfAMissingTable() throws SQLException {
        try (var connection = new LimitedConnection(pool.getConnection())) {
            connection.abandon();

            assertFalse(TableQuery.mayBeMissing(assertThrows(SQLException.class, () -> connection.prepare(PID))));
        }
    }

    @Test
    void keepsItsConnectionForLeasesWhilePoolAndDatabaseAreFull() throws SQLException {
        administer("ALTER USER " + user + " CONNECTION LIMIT 2");
        dependence = Dependence.LEASES;
        pool.setMaximumPoolSize(2);
        pool.setMinimumIdle(0);
        pool.setConnectionTimeout(LONG.toMillis());
        exhaust(pool);
        var connections = connections(pool, LONG);
        String own = query(connections, PID);
        var second = new FutureTask<>(() -> pool.getConnection());
        threads.single("application", second).start();
        opened.push(() -> second.cancel(true));

        await(() -> {
            connections.testLimit();
            return query(connections, PID).equals(own)
                    && connections.limit().isPresent()
                    && connections.poolLacksConnections();
        });

        assertEquals(own, query(connections, PID));
    }

    @Test
    void waitsWhileThePoolIsSuspendedAndFollowsItToAnotherDatabase() throws Exception {
        administer("CREATE DATABASE " + user);
        var driver = new PGSimpleDataSource();
        driver.setUrl(DATABASE.server().url());
        pool.setDataSource(driver);
        pool.setAllowPoolSuspension(true);
        Connection held = exhaust(pool);
        var connections = connections(pool, LONG);
        assertEquals("postgres", query(connections, "SELECT current_database()"));
        held.close();

        pool.getHikariPoolMXBean().suspendPool();
        var request = new FutureTask<>(() -> query(connections, "SELECT current_database()"));
        threads.single("request", request).start();
        pool.getHikariPoolMXBean().softEvictConnections();
        try {
            awaitSessions(0);
            driver.setDatabaseName(user);
        } finally {
            pool.getHikariPoolMXBean().resumePool();
        }

        assertEquals(user, request.get(1, TimeUnit.MINUTES));
        await(() -> pool.getHikariPoolMXBean().getIdleConnections() == 1
                && !query(connections, PID).isEmpty());

        pool.getHikariPoolMXBean().suspendPool(); // too short to be noticed
        driver.setDatabaseName("postgres");
        pool.getHikariPoolMXBean().softEvictConnections();
        pool.getHikariPoolMXBean().resumePool();
        await(() -> pool.getHikariPoolMXBean().getIdleConnections() == 1);

        assertEquals("postgres", query(connections, "SELECT current_database()"));
    }

    /** The driver waits for the connection over which it cancels the statement; here for ever. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void requestToHungServerEndsWhateverTheDriverWaitsFor(boolean hasOwn) throws Exception {
        isNeeded = hasOwn;
        pool.addDataSourceProperty("cancelSignalTimeout", "0");
        var connections = connections(pool, LONG);
        query(connections, PID);
        awaitSessions(hasOwn ? 2 : 1);
        opened.push(() -> DATABASE.server().signal("CONT"));
        var mayContinue = new Semaphore(0);
        var request = new FutureTask<>(() -> connections.use(connection -> {
            mayContinue.acquireUninterruptibly();
            return connection.prepare(PID).execute();
        }));
        threads.single("request", request).start();
        await(mayContinue::hasQueuedThreads);

        DATABASE.server().signal("STOP");
        mayContinue.release();

        assertThrows(ExecutionException.class, () -> request.get(1, TimeUnit.MINUTES));
    }

    @Test
    void asksForCredentialsOnceInAnOutageAndAgainIfTheyHaveChanged() throws SQLException {
        var attempts = new AtomicInteger();
        var fetches = new AtomicInteger();
        var isDown = new AtomicBoolean();
        var provided = new AtomicReference<>(user);
        pool.setDataSource(driverWithOutage(isDown, attempts));
        pool.setCredentialsProvider(() -> {
            fetches.incrementAndGet();
            return Credentials.of(provided.get(), "");
        });
        exhaust(pool);
        var connections = connections(pool, LONG);
        String previous = query(connections, PID);
        int before = fetches.get();

        isDown.set(true);
        administer("SELECT pg_terminate_backend(" + previous + ")");
        await(() -> attempts.get() > 5 || query(connections, PID).isEmpty());
        assertEquals(before + 1, fetches.get());

        administer("ALTER USER " + user + " NOLOGIN");
        provided.set("awa");
        isDown.set(false);

        await(() -> query(connections, "SELECT current_user").equals("awa"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"NOLOGIN", "CONNECTION LIMIT 2"})
    void keepsItsConnectionIfARenewalIsRefused(String restriction) throws SQLException {
        var logins = new AtomicInteger();
        pool.setCredentialsProvider(() -> {
            logins.incrementAndGet();
            return Credentials.of(user, "");
        });
        exhaust(pool);
        var connections = connections(pool, Duration.ofSeconds(1));
        query(connections, PID);

        administer("ALTER USER " + user + " " + restriction);
        int before = logins.get();

        await(() -> !query(connections, PID).isEmpty() && logins.get() > before);
        String kept = query(connections, PID);
        int refused = logins.get();

        await(() -> query(connections, PID).equals(kept) && logins.get() > refused + 1);
    }

    @Test
    void triesAgainIfALoginHangsAndDoesNotWaitForThePoolMeanwhile() throws SQLException {
        var hangs = new AtomicBoolean();
        var end = new Semaphore(0);
        opened.push(end::release);
        pool.setCredentialsProvider(() -> {
            if (hangs.getAndSet(false)) {
                end.acquireUninterruptibly();
            }
            return Credentials.of(user, "");
        });
        pool.setConnectionTimeout(LONG.toMillis());
        exhaust(pool);
        var connections = connections(pool, LONG);
        String previous = query(connections, PID);

        hangs.set(true);
        administer("SELECT pg_terminate_backend(" + previous + ")");

        await(() -> !query(connections, PID).equals(previous));
    }

    /** A pooler that pauses, or a server that shuts down, accepts no login and waits for the end of all sessions. */
    @Test
    void connectionOutlastsItsLifetimeInAnOutageOnlyWhileWorkDependsOnIt() throws SQLException {
        dependence = Dependence.WORK;
        var isDown = new AtomicBoolean();
        var attempts = new AtomicInteger();
        pool.setDataSource(driverWithOutage(isDown, attempts));
        exhaust(pool);
        var connections = connections(pool, Duration.ofSeconds(2));
        query(connections, PID);
        isDown.set(true);
        await(() -> !query(connections, PID).isEmpty() && attempts.get() > 1);

        dependence = Dependence.NONE;
        await(() -> {
            try {
                return query(connections, PID).isEmpty();
            } catch (SQLException e) {
                return true;
            }
        });
        awaitSessions(1);
    }

    /** A pool with JTA enlists a connection in the transaction of the thread that borrows it, and a lazy bean needs the thread that creates beans. */
    @Test
    void threadOfTheApplicationResolvesTheDataSourceButBorrowsNothing() throws SQLException {
        Thread caller = Thread.currentThread();
        List<String> calls = new CopyOnWriteArrayList<>();
        var source = (DataSource) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {DataSource.class}, (self, method, arguments) -> {
                    calls.add(method.getName() + (Thread.currentThread().equals(caller) ? " by the caller" : ""));
                    return method.getName().equals("isWrapperFor") ? false : method.invoke(pool, arguments);
                });
        try (var connections = new HostConnections(
                threads,
                source,
                new HostConnections.Options(false, LONG, "discovery", () -> true, () -> dependence, text -> text))) {
            assertEquals("1", query(connections, "SELECT 1"));
        }
        assertTrue(calls.get(0).endsWith("by the caller") && calls.contains("getConnection"), calls::toString);
    }

    @Test
    void observerHasItsOwnOnlyWhileThePoolIsExhausted() throws SQLException {
        isNeeded = false;
        var connections = connections(pool, SHORT);
        String pooled = query(connections, PID);

        Connection held = exhaust(pool);
        assertNotEquals(pooled, query(connections, PID));
        held.close();

        await(() -> query(connections, PID).equals(pooled));
        awaitSessions(1);
    }

    @Test
    void copiesWhatWrapperSetsOnEachConnection() throws SQLException {
        pool.setUsername("awa");
        var connections = connections(wrapper(() -> pool, true, "SET search_path = a, b; SET ROLE " + user), LONG);
        query(connections, PID);

        exhaust(pool);

        assertEquals("a, b", query(connections, "SHOW search_path"));
        assertEquals(user, query(connections, "SELECT current_user"));
    }

    @Test
    void followsWrapperToAnotherPool() throws SQLException {
        var target = new AtomicReference<>(pool);
        var connections = connections(wrapper(target::get, true, PID), LONG);
        query(connections, PID);
        awaitSessions(2);

        target.set(pool());
        target.get().setSchema("s" + user);

        assertEquals("s" + user, query(connections, "SELECT current_schema"));
        exhaust(target.get());
        assertEquals("s" + user, query(connections, "SELECT current_schema"));
    }

    @Test
    void poolThatCannotStartIsNotExhausted() throws SQLException {
        var isDown = new AtomicBoolean(true);
        pool.setDataSource(driverWithOutage(isDown, new AtomicInteger()));
        var connections = connections(pool, LONG);
        for (int attempt = 0; attempt < 2; attempt++) {
            assertThrows(SQLException.class, () -> query(connections, PID));
        }
        isDown.set(false);
        query(connections, PID);
        assertEquals(Optional.empty(), connections.problem());
    }

    @Test
    void namesDataSourceThatHidesItsPool() throws SQLException {
        DataSource opaque = wrapper(() -> pool, false, PID);
        exhaust(pool);

        assertTrue(problemOfWait(connections(opaque, LONG))
                .contains(opaque.getClass().getName()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"jdbc:sqlite::memory:", "jdbc:h2:mem:"})
    void waitsForTheOnlyConnectionOfPrivateDatabase(String url) throws SQLException {
        pool.setJdbcUrl(url);
        exhaust(pool);

        assertTrue(problemOfWait(connections(pool, LONG)).contains(pool.getPoolName()));
    }

    private static DataSource driverWithOutage(AtomicBoolean isDown, AtomicInteger attempts) {
        @SuppressWarnings("serial")
        var driver = new PGSimpleDataSource() {
            @Override
            public Connection getConnection(String name, String password) throws SQLException {
                if (isDown.get()) {
                    attempts.incrementAndGet();
                    throw new SQLException("down", "08001");
                }
                return super.getConnection(name, password);
            }
        };
        driver.setUrl(DATABASE.server().url());
        return driver;
    }

    private String problemOfWait(HostConnections connections) {
        var request = new FutureTask<>(() -> query(connections, "SELECT 1"));
        threads.single("request", request).start();
        opened.push(() -> request.cancel(true));
        await(() -> connections.problem().isPresent());
        return connections.problem().orElseThrow().message();
    }

    private static DataSource wrapper(Supplier<HikariDataSource> target, boolean unwraps, String sql) {
        return (DataSource) Proxy.newProxyInstance(
                HostConnectionsIT.class.getClassLoader(),
                new Class<?>[] {DataSource.class},
                (self, method, arguments) -> {
                    Object result = method.invoke(target.get(), arguments);
                    if (result instanceof Connection connection) {
                        firstValue(connection, sql);
                    }
                    return method.getName().equals("isWrapperFor") ? unwraps : result;
                });
    }

    private HikariDataSource pool() {
        var created = new HikariDataSource();
        created.setJdbcUrl(DATABASE.server().url());
        created.setUsername(user);
        created.setMaximumPoolSize(1);
        opened.push(created);
        return created;
    }

    private Connection exhaust(DataSource source) throws SQLException {
        Connection held = source.getConnection();
        opened.push(held);
        return held;
    }

    private HostConnections connections(DataSource source, Duration lifetime) {
        var connections = new HostConnections(
                threads,
                source,
                new HostConnections.Options(
                        true, lifetime, "discovery", () -> isNeeded, () -> dependence, text -> text));
        opened.push(connections);
        return connections;
    }

    private void awaitSessions(int count) {
        await(() -> administer("SELECT COUNT(*) FROM pg_stat_activity WHERE usename = '" + user + "'")
                .equals(Integer.toString(count)));
    }

    private static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(20))
                .ignoreExceptionsInstanceOf(SQLException.class)
                .until(condition);
    }

    private static String administer(String sql) throws SQLException {
        try (Connection connection =
                DriverManager.getConnection(DATABASE.server().url(), "awa", "")) {
            return firstValue(connection, sql);
        }
    }

    private static String query(Connections connections, String sql) throws SQLException {
        return connections.use(connection -> firstValue(connection.jdbc(), sql));
    }

    private static String firstValue(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            return statement.execute(sql) && statement.getResultSet().next()
                    ? statement.getResultSet().getString(1)
                    : "";
        }
    }
}
