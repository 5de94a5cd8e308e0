package io.arewealive.core.storage.database;

import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.DatabaseMetaData;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;

/**
 * Checks that a table has its primary key. The key is missing during a PostgreSQL restore, which loads the rows first
 * and adds the key afterward. The restore would fail if AWA inserted duplicate keys in the meantime.
 *
 * @param columns the columns of the primary key. The check passes if any unique index includes the last of these
 *     columns
 */
public record UniqueKey(TableName table, List<String> columns) {
    private static final String UNDEFINED_TABLE = "42P01";

    /**
     * Returns a row if a PostgreSQL table has no unique index that includes the given column. Unlike the JDBC metadata,
     * this query follows the search path.
     */
    private static final String IN_POSTGRESQL = """
            SELECT 1 FROM pg_class t WHERE t.oid = CAST(CAST(? AS text) AS regclass) AND t.relkind = 'r' AND NOT EXISTS (
            SELECT 1 FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid AND a.attnum = ANY (i.indkey)
            WHERE i.indrelid = t.oid AND i.indisunique AND i.indisvalid AND a.attname = ?)""";

    /**
     * Throws if the key is known to be missing. The check passes if the metadata is unreadable or does not list the
     * table, because that proves nothing. On PostgreSQL, however, a missing table causes an {@link SQLException}.
     */
    public void require(LimitedConnection connection) throws SQLException {
        if (isMissing(connection)) {
            throw new UnsafeTableException(
                    ProblemCode.TABLE_KEY_MISSING,
                    Severity.WARNING,
                    "the table " + table.sql() + " has no primary key, so it is not used",
                    "wait if a restore is running; otherwise " + repair(connection.product(), ""));
        }
    }

    /**
     * Returns the remedy for a missing key. The text ends with the SQL that adds the key.
     *
     * @param deletions statements that have to run first
     */
    public String repair(DatabaseProduct product, String deletions) {
        String add = "ALTER TABLE " + table.sql() + " ADD PRIMARY KEY (" + String.join(", ", columns) + ")";
        return product == DatabaseProduct.POSTGRESQL
                ? "run: " + deletions + "DELETE FROM " + table.sql() + " a USING " + table.sql()
                        + " b WHERE a = b AND a.ctid < b.ctid; " + add
                : "keep only one of any rows that are equal in all columns, and run: " + deletions + add;
    }

    private boolean isMissing(LimitedConnection connection) throws SQLException {
        String column = columns.get(columns.size() - 1);
        try {
            if (connection.product() != DatabaseProduct.POSTGRESQL) {
                return isMissingInMetadata(connection, column);
            }
            try (PreparedStatement select = connection.prepare(IN_POSTGRESQL)) {
                select.setString(1, table.sql());
                select.setString(2, column);
                try (ResultSet found = select.executeQuery()) {
                    return found.next();
                }
            }
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            if (e instanceof SQLException failure && UNDEFINED_TABLE.equals(failure.getSQLState())) {
                // The table does not exist. Fail instead of passing the check, because a restore could create the
                // table, still without its key, before the next statement.
                throw failure;
            }
            connection.endTransaction(false);
            return false;
        }
    }

    private boolean isMissingInMetadata(LimitedConnection connection, String column) throws SQLException {
        String name = metadata(connection).storesUpperCaseIdentifiers()
                ? table.name().toUpperCase(Locale.ROOT)
                : table.name();
        String catalog = table.schema()
                .filter(SchemaName::isCatalog)
                .map(SchemaName::name)
                .orElse(connection.jdbc().getCatalog());
        String schema = table.schema()
                .filter(each -> !each.isCatalog())
                .map(SchemaName::name)
                .orElse(connection.jdbc().getSchema());
        return !contains(metadata(connection).getPrimaryKeys(catalog, schema, name), "COLUMN_NAME", column)
                && !contains(
                        metadata(connection).getIndexInfo(catalog, schema, name, true, true), "COLUMN_NAME", column)
                && contains(
                        metadata(connection).getTables(catalog, schema, name, new String[] {"TABLE", "BASE TABLE"}),
                        "TABLE_NAME",
                        name);
    }

    /**
     * Returns the metadata and signals progress on the connection. Called once per metadata query, so that each query
     * gets the full timeout.
     */
    private static DatabaseMetaData metadata(LimitedConnection connection) throws SQLException {
        return connection.jdbc().getMetaData();
    }

    private static boolean contains(ResultSet rows, String label, String value) throws SQLException {
        try (rows) {
            while (rows.next()) {
                if (value.equalsIgnoreCase(rows.getString(label))) {
                    return true;
                }
            }
            return false;
        }
    }
}
