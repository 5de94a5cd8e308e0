package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.storage.discovery.DiscoveryTable;
import io.arewealive.core.storage.pool.Connections;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.hsqldb.jdbc.JDBCDataSource;
import org.junit.jupiter.api.Nested;

class HsqldbTieBreakerTest {

    @Nested
    class ByUrl extends TieBreakerContract {

        private final String url = "jdbc:hsqldb:mem:" + UUID.randomUUID();

        @Override
        TieBreaker open() {
            return TieBreakers.in(url, Optional.of("SA"), Optional.empty(), System::nanoTime);
        }
    }

    /** A data source of the application whose connections do not commit automatically. */
    @Nested
    class OfTheHost extends TieBreakerContract {

        private final String url = "jdbc:hsqldb:mem:" + UUID.randomUUID();

        @Override
        TieBreaker open() {
            var source = new JDBCDataSource() {
                @Override
                public java.sql.Connection getConnection() throws java.sql.SQLException {
                    java.sql.Connection connection = super.getConnection();
                    connection.setAutoCommit(false);
                    return connection;
                }
            };
            source.setUrl(url);
            source.setUser("SA");
            return TieBreakers.in(Connections.borrowedFrom(source), System::nanoTime);
        }
    }

    @Nested
    class InTheDiscoveryTable extends TieBreakerContract {
        private final String url = "jdbc:hsqldb:mem:" + UUID.randomUUID();

        @Override
        TieBreaker open() {
            var source = new JDBCDataSource();
            source.setUrl(url);
            source.setUser("SA");
            return TieBreakers.in(new DiscoveryTable(source, "orders", true));
        }
    }

    /** SQL Server reports a missing table with its own SQL state. */
    @Nested
    class WithTheStatesOfSqlServer extends TieBreakerContract {

        private final String url = "jdbc:hsqldb:mem:" + UUID.randomUUID();

        @Override
        TieBreaker open() {
            var source = new JDBCDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                    return translating(Connection.class, super.getConnection());
                }
            };
            source.setUrl(url);
            source.setUser("SA");
            return TieBreakers.in(Connections.borrowedFrom(source), System::nanoTime);
        }

        private static <T> T translating(Class<T> type, T target) {
            return type.cast(Proxy.newProxyInstance(
                    HsqldbTieBreakerTest.class.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                        try {
                            Object result = method.invoke(target, arguments);
                            return result instanceof PreparedStatement statement
                                    ? translating(PreparedStatement.class, statement)
                                    : result;
                        } catch (InvocationTargetException e) {
                            boolean isMissing = e.getCause() instanceof SQLException failure
                                    && String.valueOf(failure.getSQLState()).startsWith("42");
                            throw isMissing
                                    ? new SQLException("Invalid object name 'awa_witness'.", "S0002", 208)
                                    : e.getCause();
                        }
                    }));
        }
    }
}
