package io.arewealive.core.storage.discovery;

import java.sql.SQLException;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.hsqldb.jdbc.JDBCDataSource;

class HsqldbDiscoveryTableTest extends DiscoveryTableContract {
    private final String url = "jdbc:hsqldb:mem:" + UUID.randomUUID();

    @Override
    DataSource database(String user) throws SQLException {
        var source = new JDBCDataSource();
        source.setUrl(url);
        source.setUser(user.toUpperCase(Locale.ROOT));
        source.setPassword("");
        return source;
    }

    @Override
    String createUser() {
        return "CREATE USER app PASSWORD ''";
    }
}
