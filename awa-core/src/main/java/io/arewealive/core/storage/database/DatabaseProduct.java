package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.SQLException;

/** The database products that need product-specific SQL. */
public enum DatabaseProduct {
    POSTGRESQL,
    ORACLE,
    SQL_SERVER,
    OTHER;

    static DatabaseProduct of(Connection connection) throws SQLException {
        String name = connection.getMetaData().getDatabaseProductName();
        if (name.startsWith("Oracle")) {
            return ORACLE;
        }
        return switch (name) {
            case "PostgreSQL" -> POSTGRESQL;
            case "Microsoft SQL Server" -> SQL_SERVER;
            default -> OTHER;
        };
    }
}
