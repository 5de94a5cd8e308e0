package io.arewealive.core.storage.database;

import io.arewealive.core.base.values.LoginLimits;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.OptionalInt;

/** A connection whose requests have time limits. Closing it restores its settings, because it may belong to a pool of the host application. */
public final class LimitedConnection implements AutoCloseable {
    private static final int QUERY_TIMEOUT_SECONDS = 2;

    private final Connection connection;
    private final boolean restoresTimeout;
    private boolean restoresAutoCommit;

    /** The query timeout of the application. H2 keeps it for the whole connection, not for one statement. */
    private OptionalInt queryTimeout = OptionalInt.empty();

    public LimitedConnection(Connection connection) {
        this.connection = connection;
        this.restoresTimeout = limitResponseTime(connection);
    }

    /** Sets a network timeout, unless the connection already has one. Returns false if it has one or the driver does not support it. */
    private static boolean limitResponseTime(Connection connection) {
        try {
            // HSQLDB rejects the call with SQL state 0A000, after which HikariCP discards the connection.
            if (!connection.getMetaData().getDatabaseProductName().startsWith("HSQL")
                    && connection.getNetworkTimeout() == 0) {
                connection.setNetworkTimeout(Runnable::run, Math.toIntExact(LoginLimits.RESPONSE_TIMEOUT.toMillis()));
                return true;
            }
        } catch (SQLException | AbstractMethodError e) {
            // AbstractMethodError: the driver is older than the method
        }
        return false;
    }

    public Connection jdbc() {
        return connection;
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
        PreparedStatement statement = connection.prepareStatement(sql);
        if (queryTimeout.isEmpty()) {
            queryTimeout = OptionalInt.of(statement.getQueryTimeout());
        }
        statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
        return statement;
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
        if (!connection.getAutoCommit() && product() == DatabaseProduct.POSTGRESQL) {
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
                connection.commit();
            } else {
                connection.rollback();
            }
        }
    }

    /** Closes a connection that belongs to no pool. It sends no request, so another thread may still be waiting for one. */
    public void discard() {
        try {
            connection.close();
        } catch (SQLException e) {
            // already closed
        }
    }

    /** Rolls back what is not committed, restores the settings, and closes the connection. */
    @Override
    public void close() {
        try (connection;
                Statement statement = connection.createStatement()) {
            endTransaction(false);
            if (restoresAutoCommit) {
                setAutoCommit(!connection.getAutoCommit());
            }
            if (queryTimeout.isPresent()) {
                statement.setQueryTimeout(queryTimeout.getAsInt());
            }
            if (restoresTimeout) {
                connection.setNetworkTimeout(Runnable::run, 0);
            }
        } catch (SQLException e) {
            // the connection is broken
        }
    }
}
