package io.arewealive.benchmarks.workload;

import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import javax.sql.DataSource;

/** The PostgreSQL server that {@code pg_virtualenv} has started for this run. */
public final class Postgres {

    private static final int MAX_CONNECTIONS = 65;

    private Postgres() {}

    /** Returns a pool that grows to a connection for each of 64 clients. */
    public static HikariDataSource pool() {
        var pool = new HikariDataSource();
        pool.setJdbcUrl("jdbc:postgresql://127.0.0.1:" + System.getenv("PGPORT") + "/postgres?sslmode=disable");
        pool.setUsername(System.getenv("PGUSER"));
        pool.setPassword(System.getenv("PGPASSWORD"));
        pool.setMinimumIdle(1);
        pool.setMaximumPoolSize(MAX_CONNECTIONS);
        return pool;
    }

    /** Returns the id of the process whose children serve the connections. */
    public static long postmaster() throws SQLException {
        try (var pool = pool();
                Connection connection = pool.getConnection();
                Statement statement = connection.createStatement();
                var result = statement.executeQuery("SELECT split_part(pg_read_file('postmaster.pid'), E'\\n', 1)")) {
            result.next();
            return result.getLong(1);
        }
    }

    /** Executes statements that are separated by semicolons. */
    public static void execute(DataSource pool, String script) throws SQLException {
        try (Connection connection = pool.getConnection();
                Statement statement = connection.createStatement()) {
            statement.execute(script);
        }
    }
}
