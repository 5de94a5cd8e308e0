package io.arewealive.core.storage.discovery;

import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.SchemaName;
import io.arewealive.core.storage.database.TableName;
import io.arewealive.core.storage.database.TableQuery;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Applies {@code awa.discovery.schema} to the name of the discovery table, and refuses a schema that would start a
 * second cluster. Without the setting, only PostgreSQL is checked, because the schemas of MySQL and MariaDB are
 * separate databases, which often belong to different environments. Thread-safe.
 */
final class ConfiguredSchema {
    static final TableName DEFAULT_TABLE = TableName.unqualified("awa_discovery");

    private static final String READABLE_IN_POSTGRESQL = """
            SELECT n.nspname FROM pg_class t JOIN pg_namespace n ON n.oid = t.relnamespace
            WHERE t.relname = 'awa_discovery' AND t.relkind IN ('r', 'p')
            AND has_schema_privilege(n.oid, 'USAGE') AND has_table_privilege(t.oid, 'SELECT') ORDER BY t.oid DESC""";

    private final Optional<String> setting;
    private final String cluster;
    private volatile Optional<TableName> resolved = Optional.empty();

    ConfiguredSchema(Optional<String> setting, String cluster) {
        this.setting = setting;
        this.cluster = cluster;
    }

    boolean isSet() {
        return setting.isPresent();
    }

    /**
     * Returns the table to use.
     *
     * @throws SQLException if the schema is missing, or if using it would start a second cluster
     */
    TableName table(LimitedConnection connection) throws SQLException {
        Optional<TableName> known = resolved;
        if (known.isPresent()) {
            return known.get();
        }
        TableName table = setting.isPresent() ? inSchema(connection, setting.get()) : DEFAULT_TABLE;
        if (setting.isPresent() || connection.product() == DatabaseProduct.POSTGRESQL) {
            requireNoClusterElsewhere(connection, table);
        }
        resolved = Optional.of(table);
        return table;
    }

    private static TableName inSchema(LimitedConnection connection, String wanted) throws SQLException {
        connection.setAutoCommit(true);
        SchemaName schema = SchemaName.find(connection, wanted)
                .orElseThrow(() -> new SQLException(
                        "the schema " + wanted + " does not exist, or the database user cannot see it;"
                                + " create it, or correct awa.discovery.schema",
                        DiscoveryTable.DATA_ERROR));
        return new TableName(Optional.of(schema), DEFAULT_TABLE.name());
    }

    /** Throws if the table has no rows of this cluster, but a table in another schema does. */
    private void requireNoClusterElsewhere(LimitedConnection connection, TableName table) throws SQLException {
        connection.setAutoCommit(true);
        Optional<String> elsewhere = hasRows(connection, table) ? Optional.empty() : findRows(connection);
        // Check again whether the table has rows. Another instance may have inserted the first rows between the calls
        // to hasRows and findRows above. In that case, findRows may have found this table instead of a table in another
        // schema.
        if (elsewhere.isPresent() && !hasRows(connection, table)) {
            String cause = setting.isPresent() ? "awa.discovery.schema=" + setting.get() : "the current search path";
            String remedy = setting.isPresent() ? "keep the previous schema" : "set awa.discovery.schema to it";
            throw new SQLException(
                    "cluster " + cluster + " is registered in " + elsewhere.get() + ", so " + cause
                            + " would start a second cluster; " + remedy + ", or stop all instances and move the table."
                            + " If you want a separate cluster, give it another name with awa.cluster",
                    DiscoveryTable.SECOND_CLUSTER);
        }
    }

    /**
     * Searches the default schema and other schemas for a discovery table with rows of this cluster, and returns a
     * description of the first such schema.
     */
    private Optional<String> findRows(LimitedConnection connection) throws SQLException {
        if (setting.isPresent() && hasRows(connection, DEFAULT_TABLE)) {
            return Optional.of("the default schema");
        }
        for (SchemaName other : candidates(connection)) {
            if (hasRows(connection, new TableName(Optional.of(other), DEFAULT_TABLE.name()))) {
                return Optional.of("the schema " + other.name());
            }
        }
        return Optional.empty();
    }

    /** Returns schemas that have a discovery table: all readable schemas on PostgreSQL, and a few elsewhere. */
    private static List<SchemaName> candidates(LimitedConnection connection) throws SQLException {
        List<SchemaName> schemas = new ArrayList<>();
        if (connection.product() != DatabaseProduct.POSTGRESQL) {
            for (String name : SchemaName.othersWith(connection, DEFAULT_TABLE.name())) {
                SchemaName.find(connection, name).ifPresent(schemas::add);
            }
            return schemas;
        }
        try (PreparedStatement select = connection.prepare(READABLE_IN_POSTGRESQL);
                ResultSet rows = select.executeQuery()) {
            while (rows.next()) {
                schemas.add(new SchemaName(rows.getString(1), false, "\""));
            }
        } catch (SQLException e) {
            if (!TableQuery.mayBeMissing(e)) { // the system catalog may be unreadable
                throw e;
            }
        }
        return schemas;
    }

    private boolean hasRows(LimitedConnection connection, TableName table) throws SQLException {
        try (PreparedStatement select =
                connection.prepare("SELECT entry_key FROM " + table.sql() + " WHERE cluster_name = ?")) {
            select.setString(1, cluster);
            select.setMaxRows(1);
            try (ResultSet rows = select.executeQuery()) {
                return rows.next();
            }
        } catch (SQLException e) {
            if (!(TableQuery.mayBeMissing(e) || isDeniedByH2(e)) || SqlConflicts.isConflict(e)) {
                throw e;
            }
            return false;
        }
    }

    /**
     * Returns true for H2's "not enough rights" error. Only H2 needs a separate test. Other databases report missing
     * privileges in the same SQL state class as a missing table, so the test for a missing table covers them.
     */
    private static boolean isDeniedByH2(SQLException e) {
        return "90096".equals(e.getSQLState());
    }
}
