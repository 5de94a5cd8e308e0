package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.Awa;
import io.arewealive.AwaBuilder;
import io.arewealive.StartException;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.SQLException;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class SameNameClusterIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @AutoClose
    private final ApplicationFixture application = new ApplicationFixture(DATABASE.server());

    @BeforeEach
    void createSchemas() throws SQLException {
        application.execute("DROP SCHEMA IF EXISTS blue, green CASCADE", "CREATE SCHEMA blue", "CREATE SCHEMA green");
    }

    private AwaBuilder instanceIn(String schema) {
        HikariDataSource pool = application.pool(2);
        pool.setJdbcUrl(pool.getJdbcUrl() + "?currentSchema=" + schema);
        return ApplicationFixture.instance("a").database(pool);
    }

    private Awa startIn(String schema) {
        Awa awa = application.start(instanceIn(schema));
        ApplicationFixture.write(awa, schema);
        return awa;
    }

    @Test
    void existingClustersContinueSideBySideAndReportEachOther() throws SQLException {
        startIn("blue").close();
        application.execute("ALTER TABLE blue.awa_discovery RENAME TO hidden");
        startIn("green").close();
        application.execute("ALTER TABLE blue.hidden RENAME TO awa_discovery");
        startIn("blue");

        Problem problem = awaitProblem(startIn("green"), ProblemCode.SAME_NAME_CLUSTER);

        assertEquals(Severity.INFO, problem.severity());
        assertTrue(problem.message().contains("the schema blue"), problem::message);
        application.awaitWarning("runs its own jobs and locks in the schema blue");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anotherCurrentSchemaStopsTheStartup(boolean isRunning) throws SQLException {
        Awa previous = startIn("blue");
        if (!isRunning) {
            previous.close();
        }

        assertRefused(instanceIn("green"));

        assertEquals(0, application.count("pg_tables WHERE schemaname = 'green'"));
    }

    @Test
    void tableThatAMigrationHasCreatedStartsNoSecondCluster() throws SQLException {
        startIn("blue");
        application.execute("CREATE TABLE green.awa_discovery (LIKE blue.awa_discovery INCLUDING ALL)");

        Awa waiting = application.start(instanceIn("green"));

        awaiting().until(() -> waiting.status().problems().toString().contains("would start a second cluster"));
        assertEquals(0, application.count("green.awa_discovery"));
    }

    @Test
    void movingPoolAndSettingToAnotherSchemaStopsTheStartup() {
        startIn("blue");

        assertRefused(instanceIn("green").set("awa.discovery.schema", "green"));
    }

    @Test
    void tenantWithItsOwnClusterNameStarts() {
        Awa blue = startIn("blue");

        ApplicationFixture.write(application.start(instanceIn("green").cluster("green")), "green");

        assertEquals(Optional.of("blue"), blue.keyValue().getText("key"));
    }

    private void assertRefused(AwaBuilder builder) {
        String message = assertThrows(StartException.class, () -> application.start(builder.failFast()))
                .getMessage();

        assertTrue(message.contains("would start a second cluster"), message);
    }
}
