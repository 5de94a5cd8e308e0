package io.arewealive.core.fleet.probe;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.util.Set;
import java.util.regex.Pattern;

/** Classifies the exceptions of JDBC drivers, as far as possible from the exception alone. */
final class JdbcErrors {

    /** The SQL states with which drivers report that no server has answered. */
    private static final Set<String> NO_ANSWER = Set.of("08000", "08001", "08003", "08006", "08S01", "HYT00");

    /**
     * The MySQL and MariaDB error code for too many connections. This error is sent before the handshake, so it has no
     * SQL state.
     */
    private static final int TOO_MANY_CONNECTIONS = 1040;

    /** The SQL states for a syntax error, and for a missing permission, table, catalog or schema. */
    private static final Pattern OF_STATEMENT = Pattern.compile("(42|3D|3F).*");

    /** The SQL states for a statement that was canceled or has timed out, also while it waited for a lock. */
    private static final Set<String> CANCELED = Set.of("57014", "57033", "55P03", "70100", "HY008", "HYT00");

    /** The class of SQL states for a transaction that has lost a conflict with another one, such as a deadlock. */
    private static final String ROLLBACK = "40";

    /** The errors of MySQL for a lock wait timeout and for max_execution_time, which have no SQL state of their own. */
    private static final Set<Integer> MYSQL_TIMEOUTS = Set.of(1205, 3024);

    private static final int SQL_SERVER_LOCK_TIMEOUT = 1222;

    /**
     * Matches the SQL state classes with a known meaning: the standard classes, and the PostgreSQL and Db2 classes for
     * resource errors, internal errors and errors raised by procedures.
     */
    private static final Pattern KNOWN_CLASS = Pattern.compile("([0-5A-H].|P0|XX)...");

    private JdbcErrors() {}

    /** Returns true if a statement was aborted because it timed out or conflicted with another transaction. */
    static boolean isTimeoutOrConflict(SQLException e) {
        return e instanceof SQLTimeoutException
                || e instanceof SQLTransactionRollbackException
                || CANCELED.contains(state(e))
                || state(e).startsWith(ROLLBACK)
                || MYSQL_TIMEOUTS.contains(e.getErrorCode())
                || (e.getErrorCode() == SQL_SERVER_LOCK_TIMEOUT && !hasKnownClass(e))
                || ProbeCalls.isCausedBy(e, SocketTimeoutException.class);
    }

    /** Returns true if the server rejected the statement itself, for a reason that a restart would not fix. */
    static boolean isOfStatement(SQLException e) {
        return e instanceof SQLSyntaxErrorException
                || OF_STATEMENT.matcher(state(e)).matches();
    }

    /**
     * Returns true if the SQL state identifies the kind of error. That is not so for SQLite, which has no SQL states,
     * or for SQL Server, which reports states such as S0001 for most errors.
     */
    static boolean hasKnownClass(SQLException e) {
        return KNOWN_CLASS.matcher(state(e)).matches();
    }

    /**
     * Returns true if the server itself refused the connection, which proves that it is running. Examples are a
     * rejected login, too many clients, and a recovery in progress.
     */
    static boolean isRefusalOfServer(SQLException e) {
        String state = e.getSQLState();
        return e.getErrorCode() == TOO_MANY_CONNECTIONS
                || (state != null && !NO_ANSWER.contains(state) && !ProbeCalls.isCausedBy(e, IOException.class));
    }

    private static String state(SQLException e) {
        return String.valueOf(e.getSQLState());
    }
}
