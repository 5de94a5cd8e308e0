package io.arewealive.core.storage.discovery;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableQuery;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Remembers where the discovery table was found, so that the table is not created a second time. On a connection that
 * uses another schema, the table appears to be missing. Creating a new table in that schema would split the cluster,
 * because some instances would use the old table and others the new one. Thread-safe.
 */
final class TableLocation {
    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");

    private static final String TABLES_IN_POSTGRESQL =
            "SELECT oid, relnamespace::regnamespace::text FROM pg_class WHERE relname = 'awa_discovery' AND pg_table_is_visible(oid) = ? LIMIT 1000";

    /**
     * Identifies the table that was found. On PostgreSQL, the value is the table's OID. The OID changes when the table
     * is restored, but not when the table is moved to another schema. On other databases, the value is the catalog
     * name.
     */
    private volatile Optional<String> known = Optional.empty();

    private final AtomicBoolean hasWarned = new AtomicBoolean();

    private volatile boolean isInProcess;

    boolean isInProcess() {
        return isInProcess;
    }

    void found(LimitedConnection connection) throws SQLException {
        isInProcess = connection.isInProcess();
        known = connection.product() == DatabaseProduct.POSTGRESQL
                ? schemas(connection, true).keySet().stream().findAny()
                : Optional.ofNullable(connection.jdbc().getCatalog());
    }

    /**
     * Checks whether the given connection uses another schema or catalog, and therefore does not see the table that
     * this node has been using. If so, returns the schema or catalog that contains the table. Otherwise, returns empty.
     */
    Optional<String> findElsewhere(LimitedConnection connection) throws SQLException {
        if (connection.product() != DatabaseProduct.POSTGRESQL) {
            String catalog = connection.jdbc().getCatalog();
            return known.filter(name -> !name.equals(catalog));
        }
        Map<String, String> hidden = schemas(connection, false);
        if (known.isEmpty() && !hidden.isEmpty() && !hasWarned.getAndSet(true)) {
            LOG.warn(
                    "the table awa_discovery is not on the search path, but exists in {}; instances that use it there are a separate cluster, and run their own jobs; to use that table, set awa.discovery.schema",
                    hidden.values());
        }
        return known.map(hidden::get);
    }

    /**
     * Finds PostgreSQL discovery tables, and returns the schema of each table, keyed by table OID.
     *
     * @param isVisible true to find the tables that are visible on the search path; false to find all other discovery
     *     tables
     */
    private static Map<String, String> schemas(LimitedConnection connection, boolean isVisible) throws SQLException {
        Map<String, String> schemas = new TreeMap<>();
        try (PreparedStatement select = connection.prepare(TABLES_IN_POSTGRESQL)) {
            select.setBoolean(1, isVisible);
            try (ResultSet rows = select.executeQuery()) {
                while (rows.next()) {
                    schemas.put(rows.getString(1), rows.getString(2));
                }
            }
        } catch (SQLException e) {
            if (!TableQuery.mayBeMissing(e)) { // the system catalog may be unreadable
                throw e;
            }
        }
        return schemas;
    }
}
