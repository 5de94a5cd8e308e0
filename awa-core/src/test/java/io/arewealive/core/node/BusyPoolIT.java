package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
import static io.arewealive.core.node.ApplicationFixture.instance;
import static io.arewealive.core.node.ApplicationFixture.write;
import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.failover.Leadership;
import io.arewealive.failover.Schedule;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.OptionalLong;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Instances in an application that uses all connections of its pool. */
@EnabledOnOs(OS.LINUX)
class BusyPoolIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @AutoClose
    private final ApplicationFixture application = new ApplicationFixture(DATABASE.server());

    @BeforeEach
    void dropTable() throws SQLException {
        application.execute("DROP TABLE IF EXISTS awa_discovery", "DROP SCHEMA IF EXISTS shop CASCADE");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void onlyInstanceWorksWhileTheApplicationHasTheWholePool(int size) throws SQLException {
        HikariDataSource pool = application.pool(size);
        Awa awa = application.start(instance("a").database(pool));
        write(awa, "before");

        application.exhaust(pool);

        write(awa, "during");
        awa.close();
        awaiting().until(() -> application.count("pg_stat_activity WHERE backend_type = 'client backend'") == size + 1);
    }

    @Test
    @Tag("long")
    void jobThatExhaustsThePoolOutlastsItsLeaseAndTheConnection() throws Exception {
        HikariDataSource pool = application.pool(10);
        Awa awa = application.start(instance("a").database(pool));
        Callable<Boolean> query = () -> {
            try (Connection connection = pool.getConnection();
                    Statement statement = connection.createStatement()) {
                return statement.execute("SELECT pg_sleep(4)");
            }
        };
        var completed = new CompletableFuture<Boolean>();
        ExecutorService threads = Executors.newFixedThreadPool(20);
        try {
            awa.failover().schedule("nightly", Schedule.every(Duration.ofDays(1)), due -> {
                try {
                    threads.invokeAll(Collections.nCopies(150, query));
                    completed.complete(true);
                } finally {
                    completed.complete(false);
                }
            });
            awaiting().until(() -> !awa.status().jobs().isEmpty());
            awa.jobs().runNow("nightly").orElseThrow();

            assertTrue(completed.get(5, TimeUnit.MINUTES));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void resumesAfterTheDatabaseHasFailedWhileThePoolStaysExhausted() throws Exception {
        HikariDataSource pool = application.pool(2);
        Awa awa = application.start(instance("a").database(pool));
        write(awa, "before");
        application.exhaust(pool);

        DATABASE.server().kill();
        try {
            awaitProblem(awa, ProblemCode.DATABASE_UNAVAILABLE);
        } finally {
            DATABASE.server().startServer();
        }

        write(awa, "after");
    }

    @Test
    void tieBreakerDecidesWhileThePoolIsExhausted() throws SQLException {
        HikariDataSource pool = application.pool(1);
        application.exhaust(pool);
        int port = Ports.free();
        Awa first = application.start(instance("a").port(port).first().tieBreaker(pool));
        Awa second = application.start(instance("b").join("127.0.0.1:" + port).tieBreaker(pool));
        awaiting().until(() -> second.status().voters().size() == 2);
        awaiting().ignoreExceptions().until(() -> application.count("awa_witness WHERE record_number > 0") == 1);

        first.close();

        write(second, "alone");
    }

    @Test
    void givesWayToThePoolOfAnotherInstanceAtTheLimit() throws SQLException {
        application.execute(
                "DROP USER IF EXISTS shop",
                "CREATE USER shop CONNECTION LIMIT 6",
                "CREATE SCHEMA shop AUTHORIZATION shop");
        HikariDataSource first = application.pool(3);
        first.setUsername("shop");
        Awa previous = application.start(instance("a").database(first).set("awa.lease", "1m"));
        Leadership leadership = previous.leadership("import");
        long token =
                awaiting().until(leadership::token, OptionalLong::isPresent).orElseThrow();
        awaiting().until(() -> application.count("pg_stat_activity WHERE usename = 'shop'") == 4);

        HikariDataSource second = application.pool(3);
        second.setUsername("shop");
        write(application.start(instance("b").database(second)), "together");

        application.exhaust(second); // fails after 30 s
        assertEquals(
                Severity.INFO,
                awaitProblem(previous, ProblemCode.CONNECTION_LIMIT).severity());
        application.awaitWarning("AWA releases its dedicated connection");
        write(previous, "borrowing");
        assertEquals(OptionalLong.of(token), leadership.token());
    }

    @Test
    void namesThePoolIfItHasToBorrow() throws SQLException {
        HikariDataSource pool = application.pool(1);
        pool.setPoolName("shop");
        pool.setConnectionTimeout(2_000);
        Awa awa = application.start(instance("a").database(pool).set("awa.datasource.own-connection", "false"));
        write(awa, "before");

        application.exhaust(pool);

        Problem problem = awaitProblem(awa, ProblemCode.POOL_EXHAUSTED);
        assertTrue(problem.message().contains("the pool shop"), problem::toString);
        assertTrue(problem.remedy().contains("awa.datasource.own-connection"), problem::toString);
        application.awaitWarning(problem.message());
    }
}
