package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.Locale;
import java.util.TimeZone;

/** The differences between the databases in which AWA can store tables. */
enum SqlDialect {

    /** HSQLDB, H2 and PostgreSQL. */
    STANDARD {
        @Override
        String createTable(String sql) {
            return sql;
        }

        @Override
        void setTime(PreparedStatement statement, int index, Timestamp time) throws SQLException {
            statement.setObject(index, time.toInstant().atOffset(ZoneOffset.UTC));
        }
    },

    /** MariaDB and MySQL. They have no timestamp type with a time zone offset, so their columns hold UTC. */
    MYSQL {
        @Override
        String createTable(String sql) {
            return sql.replace("TIMESTAMP(3) WITH TIME ZONE", "DATETIME(3)").replace("VARCHAR(1000000)", "LONGTEXT")
                    + " CHARACTER SET utf8mb4 COLLATE utf8mb4_bin";
        }

        @Override
        void setTime(PreparedStatement statement, int index, Timestamp time) throws SQLException {
            statement.setTimestamp(index, time, utc());
        }
    };

    /** Returns the dialect of a database, determined by its product name. */
    static SqlDialect of(Connection connection) throws SQLException {
        String product = connection.getMetaData().getDatabaseProductName().toLowerCase(Locale.ROOT);
        return product.contains("mysql") || product.contains("mariadb") ? MYSQL : STANDARD;
    }

    /** Translates a {@code CREATE TABLE} statement into this dialect. */
    abstract String createTable(String sql);

    /** Sets a parameter of a statement so that the column holds exactly this time. */
    abstract void setTime(PreparedStatement statement, int index, Timestamp time) throws SQLException;

    /**
     * Returns a UTC calendar, for drivers that would otherwise convert times to this process's time zone. Each call
     * creates a new calendar, because drivers modify it.
     */
    static Calendar utc() {
        return Calendar.getInstance(TimeZone.getTimeZone(ZoneOffset.UTC), Locale.ROOT);
    }
}
