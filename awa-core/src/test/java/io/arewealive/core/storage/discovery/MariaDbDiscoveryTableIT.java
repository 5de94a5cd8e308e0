package io.arewealive.core.storage.discovery;

import io.arewealive.testkit.MySql;
import io.arewealive.testkit.StartedDatabase;
import java.sql.SQLException;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.mariadb.jdbc.MariaDbDataSource;

@Tag("long")
@EnabledOnOs(OS.LINUX)
class MariaDbDiscoveryTableIT extends DiscoveryTableContract {
    @RegisterExtension
    static final StartedDatabase<MySql> DATABASE = new StartedDatabase<>(MySql::mariaDb);

    @Override
    DataSource database(String user) throws SQLException {
        return new MariaDbDataSource(DATABASE.server().url() + "?user=" + user);
    }

    @Override
    String createUser() {
        // Without any right in the database, the user could not connect to it.
        return "BEGIN NOT ATOMIC CREATE USER app; GRANT SHOW VIEW ON awa.* TO app; END";
    }
}
