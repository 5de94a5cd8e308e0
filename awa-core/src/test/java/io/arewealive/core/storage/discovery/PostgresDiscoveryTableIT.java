package io.arewealive.core.storage.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Postgres;
import io.arewealive.testkit.StartedDatabase;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.postgresql.ds.PGSimpleDataSource;

@EnabledOnOs(OS.LINUX)
class PostgresDiscoveryTableIT extends DiscoveryTableContract {
    @RegisterExtension
    static final StartedDatabase<Postgres> DATABASE = new StartedDatabase<>(Postgres::start);

    @Override
    DataSource database(String user) throws SQLException {
        var source = new PGSimpleDataSource();
        source.setUrl(DATABASE.server().url());
        source.setUser(user);
        return source;
    }

    @Override
    String createUser() {
        return "CREATE USER app; REVOKE CREATE ON SCHEMA public FROM PUBLIC";
    }

    @Test
    void worksIfTheMetadataCannotBeRead() throws SQLException {
        execute(
                CREATE_TABLE,
                "CREATE USER blind; GRANT ALL ON awa_discovery TO blind; REVOKE SELECT ON pg_index FROM PUBLIC");

        assertEquals(
                "first",
                new DiscoveryTable(database("blind"), "blind", false)
                        .findOrInsert("a", () -> "first")
                        .content());
    }
}
