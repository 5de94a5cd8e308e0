package io.arewealive.core.storage.database;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The name of an existing schema, spelled as the database stores it.
 *
 * @param isCatalog true if JDBC calls the schema a catalog, as with MySQL and MariaDB
 * @param quote the database's identifier quote string
 */
public record SchemaName(String name, boolean isCatalog, String quote) {
    private static final int MAX_LISTED = 4;

    /**
     * Finds a schema by name. An exact match is preferred; a case-insensitive match is accepted if it is the only one.
     */
    public static Optional<SchemaName> find(LimitedConnection connection, String wanted) throws SQLException {
        DatabaseMetaData metadata = connection.jdbc().getMetaData();
        boolean isCatalog = usesCatalogs(metadata);
        List<String> similar = new ArrayList<>();
        try (ResultSet rows = isCatalog ? metadata.getCatalogs() : metadata.getSchemas()) {
            while (rows.next()) {
                if (wanted.equalsIgnoreCase(rows.getString(1))) {
                    similar.add(rows.getString(1));
                }
            }
        }
        if (similar.size() != 1 && !similar.contains(wanted)) {
            return Optional.empty();
        }
        String name = similar.contains(wanted) ? wanted : similar.get(0);
        return Optional.of(new SchemaName(
                name, isCatalog, metadata.getIdentifierQuoteString().strip()));
    }

    /**
     * Returns the names of up to four schemas that contain this table, excluding the connection's default schema.
     * Errors in reading the metadata are ignored.
     */
    public static List<String> othersWith(LimitedConnection connection, String table) {
        List<String> names = new ArrayList<>();
        try {
            DatabaseMetaData metadata = connection.jdbc().getMetaData();
            boolean isCatalog = usesCatalogs(metadata);
            String own = isCatalog
                    ? connection.jdbc().getCatalog()
                    : connection.jdbc().getSchema();
            String stored = metadata.storesUpperCaseIdentifiers() ? table.toUpperCase(Locale.ROOT) : table;
            try (ResultSet rows = metadata.getTables(null, null, stored, null)) {
                while (names.size() < MAX_LISTED && rows.next()) {
                    String name = rows.getString(isCatalog ? "TABLE_CAT" : "TABLE_SCHEM");
                    if (name != null && !name.equals(own) && stored.equals(rows.getString("TABLE_NAME"))) {
                        names.add(name);
                    }
                }
            }
        } catch (SQLException | RuntimeException | AbstractMethodError e) {
            // Ignored, because the names only improve an error message.
        }
        return names;
    }

    private static boolean usesCatalogs(DatabaseMetaData metadata) throws SQLException {
        return !metadata.supportsSchemasInDataManipulation() && metadata.supportsCatalogsInDataManipulation();
    }

    /** Returns the quoted name. */
    public String sql() {
        return quote + name.replace(quote, quote + quote) + quote;
    }
}
