package io.arewealive.core.node;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.command.Outcome;
import io.arewealive.kv.KvValue;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Ports;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A service with two instances, which use their existing database as the tie-breaker. */
@Tag("C18")
class EmbeddedPairIT {

    private static final Duration LONGEST = Duration.ofMinutes(2);

    @TempDir
    private Path home;

    private final List<Integer> ports = Ports.free(2);
    private final JDBCDataSource database = new JDBCDataSource();

    /** An open database keeps the timer thread of HSQLDB, which later tests in this JVM would take for one that a node has left behind. */
    @AfterEach
    void closeDatabase() throws SQLException {
        try (var connection = database.getConnection();
                var statement = connection.createStatement()) {
            statement.execute("SHUTDOWN");
        }
    }

    @Test
    void builderTakesADatabaseThatOnlyTheTieBreakerUses() {
        database.setUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());

        try (Awa awa = Awa.builder()
                .inMemory()
                .first()
                .set("awa.node.port", "0")
                .tieBreaker(database)
                .start()) {
            assertTrue(awa.settings().effective().stream()
                    .anyMatch(setting -> setting.key().equals("awa.tie-breaker")
                            && setting.value().equals("datasource")));
        }
    }

    @Test
    void remainingInstanceAcceptsWrites() {
        database.setUrl("jdbc:hsqldb:hsql://127.0.0.1:" + ports.get(1)); // no database listens there yet
        database.setUser("SA");
        try (Awa first = instance(0).first().start()) {
            await("the status reports the unreachable tie-breaker")
                    .atMost(LONGEST)
                    .until(() -> first.status().problems().stream()
                            .anyMatch(problem -> problem.message()
                                    .startsWith("the tie-breaker (awa.tie-breaker) cannot be reached")));
            database.setUrl("jdbc:hsqldb:mem:" + UUID.randomUUID());
            try (Awa second = instance(1).join("127.0.0.1:" + ports.get(0)).start()) {
                awaitPair(first);
                awaitPair(second);
            }
            assertWrites(first, "the second has stopped");
        }
        try (Awa second = instance(1).start()) {
            try (Awa first = instance(0).start()) {
                awaitPair(first);
                awaitPair(second);
            }
            assertWrites(second, "the first has stopped");
        }
    }

    private AwaBuilder instance(int number) {
        return Awa.builder()
                .cluster("pair")
                .name("web-" + (number + 1))
                .port(ports.get(number))
                .data(home.resolve("web-" + (number + 1)))
                .set("awa.store", "none")
                .set("awa.tie-breaker", "datasource")
                .resource(DataSource.class, database);
    }

    private static void awaitPair(Awa instance) {
        await("both instances are voters, and either may be lost")
                .atMost(LONGEST)
                .untilAsserted(() -> {
                    assertEquals(2, instance.status().voters().size());
                    assertEquals(
                            List.of(),
                            instance.status().problems().stream()
                                    .filter(each -> each.code() != ProblemCode.LONG_LEASE) // on a busy machine
                                    .filter(each -> each.code() != ProblemCode.POOL_EXHAUSTED
                                            || each.severity() != Severity.INFO)
                                    .toList());
                });
    }

    private static void assertWrites(Awa instance, String value) {
        Outcome outcome = instance.keyValue().set("key", KvValue.of(value));
        assertEquals(true, outcome.isDone(), outcome::toString);
    }
}
