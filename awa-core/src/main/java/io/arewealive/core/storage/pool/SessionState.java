package io.arewealive.core.storage.pool;

import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The session settings that determine which table a name refers to, and whether the table is writable. A wrapper around
 * a pool may set them on each connection that it hands out.
 *
 * @param url the JDBC URL without its parameters
 * @param schema the current schema; on PostgreSQL, the whole search path
 * @param role the role selected with {@code SET ROLE} on PostgreSQL; otherwise empty
 */
record SessionState(String url, String catalog, String schema, String role, boolean isReadOnly) {
    private static final Pattern SINGLE_CONNECTION = Pattern.compile("jdbc:(sqlite:.*|duckdb:.*|h2:mem:)");

    static SessionState of(LimitedConnection connection) throws SQLException {
        connection.setAutoCommit(true);
        Connection jdbc = connection.jdbc();
        String url = String.valueOf(jdbc.getMetaData().getURL()).replaceFirst("[?;].*", "");
        String catalog = Objects.toString(jdbc.getCatalog(), "");
        if (connection.product() != DatabaseProduct.POSTGRESQL) {
            return new SessionState(url, catalog, Objects.toString(jdbc.getSchema(), ""), "", jdbc.isReadOnly());
        }
        try (PreparedStatement select =
                        connection.prepare("SELECT current_setting('search_path'), current_setting('role')");
                ResultSet row = select.executeQuery()) {
            row.next();
            return new SessionState(url, catalog, row.getString(1), row.getString(2), jdbc.isReadOnly());
        }
    }

    /**
     * Returns true if AWA may open a dedicated connection in addition to the pool's connections. Returns false if that
     * connection would get a separate database, as with an unnamed in-memory H2 database, or would lock out the
     * application's connections.
     */
    boolean allowsFurtherConnection() {
        return !SINGLE_CONNECTION.matcher(url).matches();
    }

    /** Applies this state to a connection, and throws if the connection's state still differs afterwards. */
    void applyTo(LimitedConnection connection) throws SQLException {
        SessionState found = of(connection);
        if (equals(found)) {
            return;
        }
        if (!catalog.equals(found.catalog)) {
            connection.jdbc().setCatalog(catalog);
        }
        if (connection.product() == DatabaseProduct.POSTGRESQL) {
            try (PreparedStatement set =
                    connection.prepare("SELECT set_config('search_path', ?, false), set_config('role', ?, false)")) {
                set.setString(1, schema);
                set.setString(2, role);
                set.execute();
            }
        } else if (!schema.equals(found.schema)) {
            connection.jdbc().setSchema(schema);
        }
        if (!equals(of(connection))) {
            throw new SQLException("the connections of the DataSource differ from those of the pool that it wraps");
        }
    }
}
