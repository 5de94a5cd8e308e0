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
import org.jspecify.annotations.Nullable;

/** A connection whose requests have time limits. It may belong to a pool of the host application, which gets it back as it was, or not at all. */
public final class LimitedConnection implements AutoCloseable {
    private static final int QUERY_TIMEOUT_SECONDS = 2;
    private static final String QUERY_CANCELED = "57014";

    /**
     * A session may have turned off warnings, or the wait for the disk. These settings end with the transaction, so they do not affect other users of
     * the connection.
     */
    private static final String DURABLY = " RETURNING set_config('client_min_messages', 'warning', true),"
            + " CASE current_setting('synchronous_commit') WHEN 'off' THEN set_config('synchronous_commit', 'local', true) END";

    private final Connection connection;
    private final OptionalInt networkTimeout;
    private boolean restoresAutoCommit;

    /** The query timeout of the application. H2 keeps it for the whole connection, not for one statement. */
    private OptionalInt queryTimeout = OptionalInt.empty();

    private final AtomicInteger steps = new AtomicInteger();
    private volatile boolean isAbandoned;

    public LimitedConnection(Connection connection) {
        this(connection, LoginLimits.RESPONSE_TIMEOUT);
    }

    /** @param responseTimeout the time without a response after which the driver closes the connection */
    public LimitedConnection(Connection connection, Duration responseTimeout) {
        this.connection = connection;
        this.networkTimeout = limitResponseTime(connection, Math.toIntExact(responseTimeout.toMillis()));
    }

    /** Sets a network timeout, and returns the former one. Returns nothing if that is short enough, or the driver supports none. */
    private static OptionalInt limitResponseTime(Connection connection, int limit) {
        try {
            // HSQLDB rejects the call with SQL state 0A000, after which HikariCP discards the connection.
            if (!connection.getMetaData().getDatabaseProductName().startsWith("HSQL")) {
                int previous = connection.getNetworkTimeout();
                if (previous == 0 || previous > limit) {
                    connection.setNetworkTimeout(Runnable::run, limit);
                    return OptionalInt.of(previous);
                }
            }
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            // AbstractMethodError: the driver is older than the method
        }
        return OptionalInt.empty();
    }

    public Connection jdbc() {
        steps.incrementAndGet();
        return connection;
    }

    /** Returns a number that changes before each request. Thread-safe. */
    public int progress() {
        return steps.get();
    }

    /** Makes further statements fail, because their result is no longer expected. Thread-safe. */
    public void abandon() {
        isAbandoned = true;
    }

    public DatabaseProduct product() throws SQLException {
        return DatabaseProduct.of(connection);
    }

    /** Returns whether the database still answers on this connection. */
    public boolean isValid() {
        try {
            return connection.isValid(QUERY_TIMEOUT_SECONDS);
        } catch (SQLException e) {
            return false;
        }
    }

    /** Prepares a statement with a time limit. */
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

    /** Executes a write, and returns whether it has changed one row. */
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
     * If the time limit or an operator cancels the wait for a synchronous standby, PostgreSQL reports success with a warning, although a failover
     * would lose the write. This method fails instead.
     */
    private static void requireReplicated(@Nullable SQLWarning first) throws SQLException {
        for (SQLWarning warning = first; warning != null; warning = warning.getNextWarning()) {
            if (isOfReplication(warning)) {
                throw new SQLTimeoutException(
                        "the synchronous standby has not confirmed a write in time", QUERY_CANCELED, warning);
            }
        }
    }

    /** The warning has no SQL state of its own, and its text may be translated. The usual driver reveals its origin. */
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

    /** Turns automatic commits on or off until this object is closed. */
    public void setAutoCommit(boolean autoCommit) throws SQLException {
        if (connection.getAutoCommit() != autoCommit) {
            connection.setAutoCommit(autoCommit);
            restoresAutoCommit = !restoresAutoCommit;
        }
    }

    /** Lets PostgreSQL end the current transaction, and so release its locks, if this host is lost in the middle of it. */
    public void limitTransaction() throws SQLException {
        if (!connection.getAutoCommit() && isPostgres()) {
            try (PreparedStatement limit = prepare(
                    "SET LOCAL idle_in_transaction_session_timeout = " + LoginLimits.RESPONSE_TIMEOUT.toMillis())) {
                limit.execute();
            }
        }
    }

    /** Ends the transaction, unless the connection commits automatically. */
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
    }

    /** Closes the connection without restoring it, which suffices if it belongs to no pool. It sends no request, so another thread may still be waiting for one. */
    public void discard() {
        try {
            connection.close();
        } catch (SQLException e) {
            // already closed
        }
    }

    /** Rolls back what is not committed, restores the settings, and closes the connection. If that fails, its pool discards it. */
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
            PoolEviction.evict(connection);
        } finally {
            discard();
        }
    }
}
