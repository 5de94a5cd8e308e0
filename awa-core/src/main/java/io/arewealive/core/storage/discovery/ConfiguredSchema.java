package io.arewealive.core.storage.discovery;

import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.SchemaName;
import io.arewealive.core.storage.database.TableName;
import io.arewealive.core.storage.database.TableQuery;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;

/** Applies {@code awa.discovery.schema} to the name of the discovery table. Thread-safe. */
final class ConfiguredSchema {
    static final TableName DEFAULT_TABLE = TableName.unqualified("awa_discovery");

    private final Optional<String> setting;
    private final String cluster;
    private volatile Optional<TableName> resolved;

    ConfiguredSchema(Optional<String> setting, String cluster) {
        this.setting = setting;
        this.cluster = cluster;
        this.resolved = setting.isEmpty() ? Optional.of(DEFAULT_TABLE) : Optional.empty();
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
        String wanted = setting.orElseThrow();
        connection.setAutoCommit(true);
        SchemaName schema = SchemaName.find(connection, wanted)
                .orElseThrow(() -> new SQLException(
                        "the schema " + wanted + " does not exist, or the database user cannot see it;"
                                + " create it, or correct awa.discovery.schema",
                        DiscoveryTable.DATA_ERROR));
        var table = new TableName(Optional.of(schema), DEFAULT_TABLE.name());
        Optional<String> elsewhere = hasRows(connection, table) ? Optional.empty() : findRows(connection);
        // Check again whether the configured table has rows. Another instance may have inserted the first rows between
        // the calls to hasRows and findRows above. In that case, findRows may have found the configured table instead
        // of a table in another schema.
        if (elsewhere.isPresent() && !hasRows(connection, table)) {
            throw new SQLException(
                    "cluster " + cluster + " is registered in " + elsewhere.get() + ", so awa.discovery.schema="
                            + wanted
                            + " would start a second cluster; keep the previous schema, or stop all instances and move the table."
                            + " If you want a separate cluster, give it another name with awa.cluster",
                    DiscoveryTable.SECOND_CLUSTER);
        }
        resolved = Optional.of(table);
        return table;
    }

    /**
     * Searches the default schema and other schemas for a discovery table with rows of this cluster, and returns a
     * description of the first such schema.
     */
    private Optional<String> findRows(LimitedConnection connection) throws SQLException {
        if (hasRows(connection, DEFAULT_TABLE)) {
            return Optional.of("the default schema");
        }
        for (String name : SchemaName.othersWith(connection, DEFAULT_TABLE.name())) {
            Optional<SchemaName> other = SchemaName.find(connection, name);
            if (other.isPresent() && hasRows(connection, new TableName(other, DEFAULT_TABLE.name()))) {
                return Optional.of("the schema " + name);
            }
        }
        return Optional.empty();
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
