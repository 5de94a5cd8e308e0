package io.arewealive.core.storage.discovery;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

class H2DiscoveryTableTest extends DiscoveryTableContract {
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();

    @Override
    DataSource database(String user) throws SQLException {
        var source = new org.h2.jdbcx.JdbcDataSource();
        source.setUrl(user.equals("awa") ? url + ";DB_CLOSE_DELAY=-1" : url);
        source.setUser(user);
        return source;
    }

    @Override
    String createUser() {
        return "CREATE USER app PASSWORD ''";
    }

    @Test
    void embeddedDatabaseGetsADroppedTableBackAtOnce() throws SQLException {
        var table = new DiscoveryTable(database("awa"), "orders", true);
        table.findOrInsert("a", () -> "first");

        execute("DROP TABLE awa_discovery");

        assertEquals(List.of(), table.list());
    }
}
