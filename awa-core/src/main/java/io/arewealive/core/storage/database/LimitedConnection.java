package io.arewealive.core.storage.database;

import io.arewealive.core.base.values.LoginLimits;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A JDBC connection whose requests have timeouts. The connection may be borrowed from the host application's pool, so
 * {@link #close} either restores its original settings or evicts it from the pool.
 */
public final class LimitedConnection implements AutoCloseable {
    private static final int QUERY_TIMEOUT_SECONDS = 2;
    private static final String QUERY_CANCELED = "57014";
    private static final Pattern IN_PROCESS_URL =
            Pattern.compile("jdbc:(h2:(?!tcp:|ssl:)|hsqldb:(?!hsqls?:|https?:)|derby:(?!//)|sqlite:)");

    /**
     * A suffix for PostgreSQL writes that enables warnings and synchronous commit, in case the session has turned them
     * off. Warnings are needed because PostgreSQL reports a write that the standby has not confirmed only as a warning.
     * The settings last only for the transaction, so they do not affect other users of the connection.
     */
    private static final String DURABLY = " RETURNING set_config('client_min_messages', 'warning', true),"
            + " CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'local', true) END";

    private final Connection connection;
    private final OptionalInt networkTimeout;
    private final WaitTimeout waitTimeout;
    private boolean restoresAutoCommit;
    private boolean evictsOnClose;

    /**
     * The application's query timeout, which {@link #close} restores. H2 applies a query timeout to the whole
     * connection, not to one statement.
     */
    private OptionalInt queryTimeout = OptionalInt.empty();

    private final AtomicInteger steps = new AtomicInteger();
    private volatile boolean isAbandoned;

    public LimitedConnection(Connection connection) {
        this(connection, LoginLimits.RESPONSE_TIMEOUT);
    }

    /**
     * Wraps a connection and sets its network timeout.
     *
     * @param responseTimeout how long the driver waits for a response before it closes the connection
     */
    public LimitedConnection(Connection connection, Duration responseTimeout) {
        this.connection = connection;
        this.networkTimeout = limitResponseTime(connection, Math.toIntExact(responseTimeout.toMillis()));
        this.waitTimeout = new WaitTimeout(connection);
    }

    /**
     * Sets the network timeout and returns the previous timeout. Returns empty and changes nothing if the current
     * timeout is short enough or the driver does not support network timeouts.
     */
    private static OptionalInt limitResponseTime(Connection connection, int limit) {
        try {
            // Skip HSQLDB. It rejects the network timeout with SQL state 0A000, and HikariCP then discards the
            // connection.
            if (!connection.getMetaData().getDatabaseProductName().startsWith("HSQL")) {
                int previous = connection.getNetworkTimeout();
                if (previous == 0 || previous > limit) {
                    connection.setNetworkTimeout(Runnable::run, limit);
                    return OptionalInt.of(previous);
                }
            }
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            // Continue without a network timeout. AbstractMethodError means that the driver predates the method.
        }
        return OptionalInt.empty();
    }

    public Connection jdbc() {
        steps.incrementAndGet();
        return connection;
    }

    /**
     * Returns a counter that increases before each request, so that another thread can detect progress. Thread-safe.
     */
    public int progress() {
        return steps.get();
    }

    /** Makes all further statements fail, because the caller has stopped waiting for the result. Thread-safe. */
    public void abandon() {
        isAbandoned = true;
    }

    /** Makes {@link #close} evict the connection from its pool, although the connection still responds. */
    public void evictOnClose() {
        evictsOnClose = true;
    }

    public DatabaseProduct product() throws SQLException {
        return DatabaseProduct.of(connection);
    }

    /** Returns true if the database is embedded, which means that it runs inside this process. */
    public boolean isInProcess() throws SQLException {
        String url = String.valueOf(connection.getMetaData().getURL());
        return IN_PROCESS_URL.matcher(url).lookingAt();
    }

    /** Returns true if the database still responds on this connection. */
    public boolean isValid() {
        try {
            return connection.isValid(QUERY_TIMEOUT_SECONDS);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Prepares a statement with a query timeout. */
    public PreparedStatement prepare(String sql) throws SQLException {
        if (isAbandoned) {
            throw new SQLTimeoutException("the request was abandoned", QUERY_CANCELED);
        }
        PreparedStatement statement = jdbc().prepareStatement(sql);
        if (queryTimeout.isEmpty()) {
            queryTimeout = OptionalInt.of(statement.getQueryTimeout());
        }
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        return statement;
    }

    /** Prepares an INSERT, UPDATE or DELETE for {@link #changesRow}. */
    public PreparedStatement prepareWrite(String sql) throws SQLException {
        return prepare(isPostgres() ? sql + DURABLY : sql);
    }

    /** Executes a write and returns true if it changed exactly one row. */
    public boolean changesRow(PreparedStatement write) throws SQLException {
        if (!isPostgres()) {
            return write.executeUpdate() == 1;
        }
        try (ResultSet rows = write.executeQuery()) {
            requireReplicated(write.getWarnings());
            return rows.next() && !rows.next();
        }
    }

    private boolean isPostgres() throws SQLException {
        return product() == DatabaseProduct.POSTGRESQL;
    }

    /**
     * Throws if a warning shows that the synchronous standby has not confirmed a write. When a timeout or an operator
     * cancels the wait for the standby, PostgreSQL reports success with only a warning, although a failover would lose
     * the write.
     */
    private static void requireReplicated(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (isOfReplication(warning)) {
                throw new SQLTimeoutException(
                        "the synchronous standby has not confirmed a write in time", QUERY_CANCELED, warning);
            }
        }
    }

    /**
     * Returns true if the warning reports a canceled wait for synchronous replication. This warning has no specific SQL
     * state, and its text may be translated. The method therefore checks the name of the server routine that issued the
     * warning. The standard PostgreSQL driver exposes that name. With a driver that does not, the method checks the
     * English text instead.
     */
    private static boolean isOfReplication(SQLWarning warning) {
        try {
            Object details =
                    warning.getClass().getMethod("getServerErrorMessage").invoke(warning);
            return "SyncRepWaitForLSN"
                    .equals(details.getClass().getMethod("getRoutine").invoke(details));
        } catch (ReflectiveOperationException e) {
            return String.valueOf(warning.getMessage()).contains("wait for synchronous replication");
        }
    }

    /** Sets the auto-commit mode. {@link #close} restores the original mode. */
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        if (connection.getAutoCommit() != autoCommit) {
            connection.setAutoCommit(autoCommit);
            restoresAutoCommit = !restoresAutoCommit;
        }
    }

    /**
     * Sets an idle timeout for the current transaction on PostgreSQL, MySQL and MariaDB, so that the server aborts the
     * transaction and releases its locks if this host fails in the middle of it.
     */
    public void limitTransaction() throws SQLException {
        if (connection.getAutoCommit()) {
            return;
        }
        if (isPostgres()) {
            try (PreparedStatement limit = prepare(
                    "SET LOCAL idle_in_transaction_session_timeout = " + LoginLimits.RESPONSE_TIMEOUT.toMillis())) {
                limit.execute();
            }
        } else if (SqlDialect.of(jdbc()) == SqlDialect.MYSQL) {
            waitTimeout.shorten(LoginLimits.RESPONSE_TIMEOUT);
        }
    }

    /** Commits or rolls back the transaction, if there is one, and removes its idle timeout. */
    public void endTransaction(boolean commit) throws SQLException {
        if (!connection.getAutoCommit()) {
            if (commit) {
                connection.clearWarnings();
                jdbc().commit();
                requireReplicated(connection.getWarnings());
            } else {
                jdbc().rollback();
            }
        }
        waitTimeout.restore();
    }

    /**
     * Closes the connection without restoring its settings, which is sufficient for an unpooled connection. This method
     * sends no request, so it can be called while another thread is still waiting for a response.
     */
    public void discard() {
        try {
            connection.close();
        } catch (SQLException e) {
            // already closed
        }
    }

    /**
     * Rolls back uncommitted work, restores the original settings, and closes the connection. If the rollback or the
     * restore fails, or after {@link #evictOnClose}, the connection is evicted from its pool.
     */
    @Override
    public void close() {
        try (Statement statement = connection.createStatement()) {
            endTransaction(false);
            if (restoresAutoCommit) {
                setAutoCommit(!connection.getAutoCommit());
            }
            if (queryTimeout.isPresent()) {
                statement.setQueryTimeout(queryTimeout.getAsInt());
            }
            if (networkTimeout.isPresent()) {
                connection.setNetworkTimeout(Runnable::run, networkTimeout.getAsInt());
            }
        } catch (SQLException | RuntimeException e) {
            evictsOnClose = true;
        } finally {
            if (evictsOnClose) {
                PoolEviction.evict(connection);
            }
            discard();
        }
    }
}
