package io.arewealive.core.node;

import static io.arewealive.core.node.ApplicationFixture.awaitProblem;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;

@EnabledOnOs(OS.LINUX)
class SameNameClusterIT {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @AutoClose
    private final ApplicationFixture application = new ApplicationFixture(DATABASE.server());

    private Awa startIn(String schema) throws SQLException {
        application.execute("CREATE SCHEMA " + schema);
        HikariDataSource pool = application.pool(2);
        pool.setSchema(schema);
        Awa awa = application.start(ApplicationFixture.instance("a").database(pool));
        ApplicationFixture.write(awa, schema);
        return awa;
    }

    @Test
    void clusterInAnotherSchemaIsInformation() throws SQLException {
        startIn("blue");

        Problem problem = awaitProblem(startIn("green"), ProblemCode.SAME_NAME_CLUSTER);

        assertEquals(Severity.INFO, problem.severity());
        assertTrue(problem.message().contains("the schema blue"), problem::message);
        application.awaitWarning("runs its own jobs and locks in the schema blue");
    }

    @Test
    void movingPoolAndSettingToAnotherSchemaStopsTheStartup() throws SQLException {
        startIn("earlier");
        application.execute("CREATE SCHEMA later");
        HikariDataSource pool = application.pool(2);
        pool.setSchema("later");
        AwaBuilder moved = ApplicationFixture.instance("b")
                .database(pool)
                .set("awa.discovery.schema", "later")
                .failFast();

        String message = assertThrows(StartException.class, () -> application.start(moved))
                .getMessage();

        assertTrue(message.contains("would start a second cluster"), message);
    }
}
