package io.arewealive.core.storage.discovery;

import static io.arewealive.core.storage.discovery.DiscoveryTableContract.proxy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.testkit.MySql;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions of lost hosts on MariaDB and MySQL. MySQL requires {@code -Dtest.mysqld=PROGRAM}. */
@Tag("long")
@EnabledOnOs(OS.LINUX)
class IdleTransactionIT {
    private static final int WAIT_TIMEOUT = 1234;

    @ParameterizedTest
    @ValueSource(strings = {"MariaDB", "MySQL"})
    void hostThatIsLostInATransactionBlocksNoOtherInstance(String product) throws Exception {
        try (MySql server = start(product);
                Connection first = connect(server);
                Connection second = connect(server)) {
            DiscoveryTable lost = table(lostBeforeCommit(first));
            DiscoveryTable survivor = table(pooled(second));
            survivor.list();

            assertThrows(SQLException.class, () -> lost.change(inserts("lost")));

            await().atMost(Duration.ofMinutes(1))
                    .pollInSameThread()
                    .ignoreExceptions()
                    .until(() -> survivor.change(inserts("survivor")).applied());
            assertEquals("survivor", survivor.find("a").orElseThrow().content());
            first.abort(Runnable::run); // close() would try to roll back on the session that the server has closed
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"MariaDB", "MySQL"})
    void sessionKeepsItsTimeoutHoweverTheTransactionFinishes(String product) throws Exception {
        try (MySql server = start(product);
                Connection connection = connect(server);
                Statement statement = connection.createStatement()) {
            statement.execute("SET SESSION wait_timeout = " + WAIT_TIMEOUT);
            DiscoveryTable table = table(pooled(connection));
            table.list();

            List<RowChange> tooLong = inserts("x".repeat(5000));
            assertThrows(SQLException.class, () -> table.change(tooLong));
            assertEquals(WAIT_TIMEOUT, waitTimeout(statement), "after an error");
            assertTrue(table.change(inserts("first")).applied());
            assertEquals(WAIT_TIMEOUT, waitTimeout(statement), "after a commit");
            assertFalse(table.change(inserts("second")).applied());
            assertEquals(WAIT_TIMEOUT, waitTimeout(statement), "after a conflict");

            try (var limited = new LimitedConnection(pooled(connection))) {
                limited.setAutoCommit(false);
                limited.limitTransaction();
                limited.endTransaction(true);
                assertEquals(WAIT_TIMEOUT, waitTimeout(statement), "on a connection that stays open");
                limited.limitTransaction();
                limited.abandon();
            }
            assertEquals(WAIT_TIMEOUT, waitTimeout(statement), "after an abandoned request");
        }
    }

    private static MySql start(String product) throws IOException {
        Optional<MySql> server = product.equals("MariaDB") ? MySql.mariaDb() : MySql.mySql();
        return server.orElseGet(() -> Assumptions.abort(product + " is not installed"));
    }

    private static Connection connect(MySql server) throws SQLException {
        return DriverManager.getConnection(server.url(), "awa", "");
    }

    private static DiscoveryTable table(Connection connection) {
        return new DiscoveryTable(proxy(DataSource.class, (self, method, arguments) -> connection), "orders", true);
    }

    /** Returns two changes, because a single change needs no transaction. */
    private static List<RowChange> inserts(String content) {
        return List.of(
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("a", 1, content)),
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("b", 1, content)));
    }

    private static Connection pooled(Connection real) {
        return proxy(Connection.class, (self, method, arguments) -> {
            boolean isClose = method.getName().equals("close");
            return isClose ? null : method.invoke(real, arguments);
        });
    }

    /** The commit and all later calls fail to reach the server, which still sees an open connection. */
    private static Connection lostBeforeCommit(Connection real) {
        var isLost = new AtomicBoolean();
        return proxy(Connection.class, (self, method, arguments) -> {
            if (isLost.get() || method.getName().equals("commit")) {
                isLost.set(true);
                throw new SQLException("the host is lost", "08006");
            }
            return method.invoke(real, arguments);
        });
    }

    private static int waitTimeout(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery("SELECT @@session.wait_timeout")) {
            assertTrue(row.next());
            return row.getInt(1);
        }
    }
}
