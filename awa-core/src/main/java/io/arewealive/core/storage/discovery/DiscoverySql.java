package io.arewealive.core.storage.discovery;

import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.TableName;
import java.util.Collections;

/** The statements for the table {@code awa_discovery} that differ between databases. */
record DiscoverySql(DatabaseProduct product, TableName table) {
    private static final String ORACLE_ROW =
            "SELECT CAST(? AS VARCHAR(128)), CAST(? AS VARCHAR(64)), CAST(? AS NUMERIC(18)), CAST(? AS VARCHAR(4000)) FROM dual";

    /**
     * Returns the statement with which a node creates the table.
     *
     * <p>On PostgreSQL, the statement sets a fill factor that leaves room for one more row in each page. When the log's
     * head row is updated, the new row version then fits in the same page. As a result, PostgreSQL writes only the
     * changed part of the row to its WAL.
     */
    String createTable() {
        return "CREATE TABLE " + definition()
                + switch (product) {
                    case POSTGRESQL -> " WITH (fillfactor = 70)";
                    case OTHER ->
                        " /*! ENGINE=InnoDB */"; // Force InnoDB: MySQL's or MariaDB's default may lack transactions.
                    case ORACLE, SQL_SERVER -> "";
                };
    }

    /**
     * Returns the {@code CREATE TABLE} statement that error messages show to operators. It uses {@code IF NOT EXISTS}
     * except on SQL Server, which lacks that clause, and on Oracle, which has it only in recent versions.
     */
    String createTableForOperators() {
        return product == DatabaseProduct.SQL_SERVER || product == DatabaseProduct.ORACLE
                ? createTable()
                : "CREATE TABLE IF NOT EXISTS " + definition();
    }

    /** Returns instructions with which an operator can make the cluster names in an existing table case-sensitive. */
    String separateNames() {
        return switch (product) {
            case SQL_SERVER ->
                "by dropping the primary key, and adding it again after: ALTER TABLE " + table.sql() + " ALTER COLUMN "
                        + nameColumn();
            case ORACLE, POSTGRESQL -> "with a binary collation for the column cluster_name";
            case OTHER ->
                "in MySQL with: ALTER TABLE " + table.sql()
                        + " MODIFY cluster_name VARCHAR(128) COLLATE utf8mb4_bin NOT NULL";
        };
    }

    /**
     * Returns a single {@code INSERT} statement for several rows, so that they are inserted atomically. Oracle needs
     * {@code UNION ALL}, because before version 23 it accepts only one row in {@code VALUES}.
     */
    String insert(int rows) {
        return "INSERT INTO " + table.sql() + " (cluster_name, entry_key, revision, content) "
                + (product == DatabaseProduct.ORACLE
                        ? String.join(" UNION ALL ", Collections.nCopies(rows, ORACLE_ROW))
                        : "VALUES " + String.join(", ", Collections.nCopies(rows, "(?, ?, ?, ?)")));
    }

    private String definition() {
        return table.sql() + " (" + nameColumn() + ", entry_key VARCHAR(64) NOT NULL, revision NUMERIC(18) NOT NULL,"
                + " content VARCHAR(4000) NOT NULL, PRIMARY KEY (cluster_name, entry_key))";
    }

    /**
     * Returns the definition of the column {@code cluster_name}, which must be case-sensitive. SQL Server, MySQL and
     * MariaDB ignore case by default, so they need a {@code COLLATE} clause. The clause for MySQL and MariaDB is inside
     * a special SQL comment. These two databases execute that comment, and other databases ignore it.
     */
    private String nameColumn() {
        String collation = switch (product) {
            case SQL_SERVER -> " COLLATE Latin1_General_BIN2";
            case ORACLE -> "";
            case POSTGRESQL, OTHER -> " /*! COLLATE utf8mb4_bin */";
        };
        return "cluster_name VARCHAR(128)" + collation + " NOT NULL";
    }
}
