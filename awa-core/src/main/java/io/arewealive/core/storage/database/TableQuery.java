package io.arewealive.core.storage.database;

import io.arewealive.internal.show.FailureText;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/** A query on a table that is created on first use, by whichever node needs it first. */
@FunctionalInterface
public interface TableQuery<T> {

    /** The prefixes of the SQL states for a missing table. The second prefix is specific to SQL Server. */
    List<String> MISSING = List.of(Schema.SYNTAX_OR_NAME, "S0002");

    /**
     * The SQL state that PostgreSQL reports when a pooler routes a prepared statement to a session that already has a
     * statement of that name.
     */
    String DUPLICATE_STATEMENT = "42P05";

    /**
     * The SQL state that PostgreSQL reports when a pooler routes a prepared statement to a session that has not
     * prepared it.
     */
    String UNKNOWN_STATEMENT = "26000";

    String ACCESS_DENIED = "42501";

    /**
     * Finds a table on the PostgreSQL search path that the user may not read. Without the USAGE privilege on its
     * schema, such a table appears to be missing.
     */
    String DENIED_TABLE = """
            SELECT n.nspname FROM pg_class t JOIN pg_namespace n ON n.oid = t.relnamespace WHERE t.relname = ?
            AND n.nspname = ANY (string_to_array(translate(current_setting('search_path'), '" ', ''), ','))
            AND NOT (has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(t.oid, 'SELECT'))""";

    /** Runs the query. */
    T run() throws SQLException;

    /**
     * Runs the query. If the table is missing, creates the table and runs the query again.
     *
     * @throws SQLException if the query fails; the message gives both reasons if the table can be neither read nor
     *     created
     */
    default T runOrCreate(Connection connection, String createTable) throws SQLException {
        try {
            return run();
        } catch (SQLException e) {
            rollBack(connection, e);
            if (!mayBeMissing(e)) {
                throw e;
            }
        }
        if (DatabaseProduct.of(connection) == DatabaseProduct.POSTGRESQL) {
            requireNotDenied(connection, createTable.split("[ (]", -1)[2]);
        }
        try (Statement create = connection.createStatement()) {
            create.executeUpdate(createTable);
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException e) {
            rollBack(connection, e);
            try {
                return run(); // another node may have just created the table
            } catch (SQLException stillMissing) {
                throw neitherReadNorCreated(stillMissing, e);
            }
        }
        return run();
    }

    /**
     * Throws if the table exists on the search path but the user may not read it. Creating a new table in the user's
     * own schema would hide the existing table and start a second cluster.
     */
    private static void requireNotDenied(Connection connection, String table) throws SQLException {
        String schema;
        try (PreparedStatement select = connection.prepareStatement(DENIED_TABLE)) {
            select.setString(1, table);
            try (ResultSet found = select.executeQuery()) {
                if (!found.next()) {
                    return;
                }
                schema = found.getString(1);
            }
        } catch (SQLException e) {
            rollBack(connection, e);
            if (!mayBeMissing(e)) {
                throw e;
            }
            return; // skip the check, because the system catalog may be unreadable
        }
        throw new SQLException(
                "permission denied for " + schema + "." + table
                        + "; grant the database user access to it and its schema. Create another table only if you want a separate cluster",
                ACCESS_DENIED);
    }

    /**
     * Returns true if the error may mean that the table is missing. This includes every error without an SQL state,
     * because SQLite reports no SQL states.
     */
    static boolean mayBeMissing(SQLException e) {
        return e.getSQLState() == null
                || (!DUPLICATE_STATEMENT.equals(e.getSQLState())
                        && MISSING.stream().anyMatch(state -> Schema.isOfClass(e, state)));
    }

    /**
     * Returns the exception for a table that can be neither read nor created. The remedy covers both a missing table
     * and missing privileges, because databases report them with the same SQL state class.
     */
    private static SQLException neitherReadNorCreated(SQLException reading, SQLException creating) {
        var failure = new SQLException(
                "it can neither be read (" + FailureText.firstLine(reading) + ") nor created ("
                        + FailureText.firstLine(creating)
                        + "); create it with the documented SQL, and grant the database user access to it",
                creating.getSQLState(),
                creating.getErrorCode(),
                creating);
        failure.addSuppressed(reading);
        return failure;
    }

    private static void rollBack(Connection connection, SQLException reason) {
        try {
            if (!connection.getAutoCommit()) {
                connection.rollback();
            }
        } catch (SQLException e) {
            reason.addSuppressed(e); // the connection is broken
        }
    }

    /**
     * Adds the remedy to an error that a connection pooler has caused, because PostgreSQL's message does not mention
     * the pooler. Returns other errors unchanged.
     */
    static SQLException explained(SQLException e) {
        return DUPLICATE_STATEMENT.equals(e.getSQLState()) || UNKNOWN_STATEMENT.equals(e.getSQLState())
                ? new SQLException(
                        FailureText.firstLine(e)
                                + "; behind a pooler such as PgBouncer, add prepareThreshold=0 to the JDBC URL",
                        e.getSQLState(),
                        e)
                : e;
    }
}
