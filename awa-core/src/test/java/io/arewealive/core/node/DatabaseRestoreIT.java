package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
import static io.arewealive.core.node.ApplicationFixture.instance;
import static io.arewealive.core.node.ApplicationFixture.write;
import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.MySql;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Dumps and restores the database of a running application with the tools of that database. */
@EnabledOnOs(OS.LINUX)
class DatabaseRestoreIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    private static final String DROP_SCHEMA = "DROP SCHEMA public CASCADE; CREATE SCHEMA public";

    /** Too long for the row of the head. */
    private static final String LATER = "after the dump".repeat(500);

    private final Postgres server = DATABASE.server();
    private final String dump = server.file("orders.dump");

    @AutoClose
    private final ApplicationFixture application = new ApplicationFixture(server);

    @BeforeEach
    void createSchema() throws SQLException {
        application.execute(DROP_SCHEMA, "CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id");
    }

    /** The sections stand for a large restore, in which minutes pass between them. */
    @Test
    void doesNotRefillTheTableBeforeItHasItsKey() throws Exception {
        Awa awa = startAndDump();

        server.client("pg_restore", "--clean", "-1", "--section=pre-data", dump);
        awaiting()
                .until(() -> application.count("awa_discovery WHERE entry_key = 'log'") > 0
                        || awa.status().problems().stream()
                                .anyMatch(problem -> problem.code() == ProblemCode.TABLE_KEY_MISSING));
        server.client("pg_restore", "--section=data", dump);
        server.client("pg_restore", "--section=post-data", dump);

        assertSuccessorHasTheData(application, List.of(awa));
    }

    /** Earlier versions have left such tables behind, possibly with no instance that still has the data. */
    @ParameterizedTest
    @CsvSource({"true, true", "false, true", "false, false"})
    void remedyForDuplicatesLosesNothing(boolean keepsRunning, boolean isOlderFirst) throws Exception {
        Awa first = startAndDump();
        if (!keepsRunning) {
            first.close();
        }
        application.execute(
                "CREATE TABLE newer AS SELECT revision FROM awa_discovery",
                "ALTER TABLE awa_discovery DROP CONSTRAINT awa_discovery_pkey");
        server.client("pg_restore", "--data-only", dump);
        if (isOlderFirst) {
            application.execute("UPDATE awa_discovery SET content = content WHERE revision IN (TABLE newer)");
        }
        Awa awa = keepsRunning ? first : application.start(instance("b").database(application.pool(2)));

        Problem problem = awaitProblem(awa, ProblemCode.TABLE_DUPLICATES);
        assertEquals(Severity.CRITICAL, problem.severity());
        application.awaitWarning(problem.remedy());
        server.client("psql", "--command=" + problem.remedy().split("run: ", -1)[1]);

        assertSuccessorHasTheData(application, List.of(awa));
    }

    @Test
    void droppedTableIsLeftToTheRestoreByDefault() throws Exception {
        Awa awa = startAndDump();

        application.execute(DROP_SCHEMA);
        application.awaitWarning("the table awa_discovery has disappeared");
        awaiting()
                .during(Duration.ofSeconds(2))
                .until(() -> application.count("pg_tables WHERE tablename = 'awa_discovery'") == 0);
        server.client("pg_restore", "-1", dump);

        assertEquals(1000, application.count("orders"));
        assertSuccessorHasTheData(application, List.of(awa));
    }

    @Test
    @Tag("long")
    void droppedTableIsCreatedAgainIfNobodyRestoresIt() throws Exception {
        Awa awa = startAndDump();

        application.execute("DROP TABLE awa_discovery");

        awaiting()
                .atMost(Duration.ofMinutes(2))
                .until(() -> application.count("pg_tables WHERE tablename = 'awa_discovery'") == 1);
        assertSuccessorHasTheData(application, List.of(awa));
    }

    @Test
    void restoresDroppedSchemaInOneTransaction() throws Exception {
        followsRecipeForPostgres(1, "-Fc", true, "pg_restore -1 DUMP");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "3, -Fc, true, pg_restore -1 DUMP",
        "1, -Fc, false, pg_restore --clean DUMP",
        "3, -Fc, false, pg_restore --clean DUMP",
        "1, -Fp, true, psql --set=ON_ERROR_STOP=1 --file=DUMP",
        "3, --clean, false, psql --set=ON_ERROR_STOP=1 --file=DUMP"
    })
    void followsRecipeForPostgres(int instances, String format, boolean dropsSchema, String restore) throws Exception {
        List<Awa> nodes = startAsInRecipe(application, instances);
        server.client("pg_dump", format, "--file=" + dump);
        write(nodes.get(0), LATER);
        if (dropsSchema) {
            application.execute(DROP_SCHEMA);
            application.awaitWarning("AWA waits until the table is restored");
        }

        String[] words = restore.replace("DUMP", dump).split(" ", -1);
        server.client(words[0], Arrays.copyOfRange(words, 1, words.length));

        assertEquals(1000, application.count("orders"));
        assertSuccessorHasTheData(application, nodes);
    }

    /** Instances can refill the table between its creation and its rows, because it has its key from the beginning. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource({"1, false", "3, false", "1, true"})
    void followsRecipeForMariaDb(int instances, boolean isRefilledFirst) throws Exception {
        try (MySql mariaDb = MySql.mariaDb().orElseGet(() -> Assumptions.abort("MariaDB is not installed"));
                var shop = new ApplicationFixture(mariaDb)) {
            List<Awa> nodes = startAsInRecipe(shop, instances);
            String file = mariaDb.file("orders.sql");
            mariaDb.client(
                    "mariadb-dump",
                    "--single-transaction",
                    "--insert-ignore",
                    "--no-create-info=" + isRefilledFirst,
                    "--result-file=" + file);
            if (isRefilledFirst) {
                shop.execute("TRUNCATE TABLE awa_discovery");
            }
            write(nodes.get(0), LATER);

            mariaDb.client("mariadb", "--abort-source-on-error", "--execute=source " + file);

            assertSuccessorHasTheData(shop, nodes);
        }
    }

    private static List<Awa> startAsInRecipe(ApplicationFixture application, int instances) throws SQLException {
        new DiscoveryTable(application.pool(1), "orders", true).list();
        List<Awa> nodes = IntStream.range(0, instances)
                .mapToObj(number -> application.start(instance("web-" + number)
                        .database(application.pool(2))
                        .set("awa.discovery.create-table", "false")))
                .toList();
        awaitHealthy(nodes);
        write(nodes.get(0), "before");
        return nodes;
    }

    private Awa startAndDump() throws IOException {
        Awa awa = application.start(instance("a").database(application.pool(2)));
        write(awa, "before");
        server.client("pg_dump", "-Fc", "--file=" + dump);
        write(awa, LATER);
        return awa;
    }

    private static void assertSuccessorHasTheData(ApplicationFixture application, List<Awa> nodes) {
        awaiting()
                .until(() -> nodes.get(0).keyValue().setText("restored", "yes").isDone());
        awaitHealthy(nodes);
        nodes.forEach(Awa::close);

        Awa successor = application.start(instance("successor").database(application.pool(2)));

        awaitHealthy(List.of(successor));
        assertEquals(Optional.of(LATER), successor.keyValue().getText("key"));
    }

    private static void awaitHealthy(List<Awa> nodes) {
        awaiting()
                .untilAsserted(() -> nodes.stream()
                        .map(Awa::status)
                        .forEach(status -> assertTrue(
                                status.synced()
                                        && status.voters().size() == nodes.size()
                                        && status.problems().stream()
                                                .noneMatch(problem ->
                                                        problem.subject().equals("discovery")),
                                status.problems()::toString)));
    }
}
