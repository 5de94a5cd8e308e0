package io.arewealive.core.storage.database;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.stream.Stream;

/**
 * Defines, creates and drops the tables of the store. The text columns are deliberately wide, because a value that does
 * not fit would stop the store permanently. The columns do not need to limit the length of a text, because every text
 * was already limited when the node received it.
 *
 * @param prefix the prefix of all table names; empty in a database that only this node uses
 * @param create {@code CREATE CACHED TABLE} if rows must not be kept on the heap, otherwise {@code CREATE TABLE}
 * @param dialect the SQL dialect of the database
 */
record Schema(String prefix, String create, SqlDialect dialect) {

    private static final List<String> TABLES = List.of("nodes", "nodes_changes", "events", "state");

    /** The SQL state class for syntax errors and access rule violations, which includes a missing table. */
    static final String SYNTAX_OR_NAME = "42";

    /** The SQL state class for constraint violations, such as a duplicate primary key. */
    static final String CONSTRAINT = "23";

    private static final String NODES = """
            nodes (
              id VARCHAR(36) PRIMARY KEY,
              name VARCHAR(64) NOT NULL,
              host VARCHAR(253) NOT NULL,
              port INTEGER NOT NULL,
              lifetime VARCHAR(16) NOT NULL,
              votes VARCHAR(16) NOT NULL,
              witness BOOLEAN NOT NULL,
              claimed BOOLEAN NOT NULL,
              pinned BOOLEAN NOT NULL,
              version BIGINT NOT NULL,
              crc INTEGER NOT NULL)""";

    private static final String NODES_CHANGES = """
            nodes_changes (
              id BIGINT PRIMARY KEY,
              action VARCHAR(6) NOT NULL,
              node_id VARCHAR(36) NOT NULL,
              data VARCHAR(4000),
              command_id VARCHAR(36) NOT NULL,
              changed_at TIMESTAMP(3) WITH TIME ZONE NOT NULL,
              author VARCHAR(4000) NOT NULL,
              crc INTEGER NOT NULL,
              previous_hash VARCHAR(32) NOT NULL,
              hash VARCHAR(32) NOT NULL)""";

    private static final String EVENTS = """
            events (
              stream VARCHAR(7) NOT NULL,
              number BIGINT NOT NULL,
              happened_at TIMESTAMP(3) WITH TIME ZONE NOT NULL,
              type VARCHAR(64) NOT NULL,
              severity VARCHAR(16) NOT NULL,
              subject VARCHAR(1000000) NOT NULL,
              message VARCHAR(1000000) NOT NULL,
              details VARCHAR(1000000) NOT NULL,
              crc INTEGER NOT NULL,
              PRIMARY KEY (stream, number))""";

    private static final String STATE = """
            state (
              id INTEGER PRIMARY KEY,
              format INTEGER NOT NULL,
              last_applied BIGINT NOT NULL,
              version BIGINT NOT NULL,
              hash VARCHAR(32) NOT NULL,
              floor_version BIGINT NOT NULL,
              first_version BIGINT NOT NULL,
              nodes_count BIGINT NOT NULL,
              nodes_sum BIGINT NOT NULL,
              cluster_count BIGINT NOT NULL,
              cluster_sum BIGINT NOT NULL,
              cluster_last BIGINT NOT NULL,
              local_count BIGINT NOT NULL,
              local_sum BIGINT NOT NULL,
              local_last BIGINT NOT NULL,
              crc INTEGER NOT NULL)""";

    void create(Connection connection) throws SQLException {
        run(
                connection,
                Stream.concat(
                        Stream.of(NODES, NODES_CHANGES, EVENTS, STATE)
                                .map(table -> dialect.createTable(create + " " + prefix + table)),
                        Stream.of("CREATE INDEX " + prefix + "nodes_changes_of_node ON " + prefix
                                + "nodes_changes (node_id, id)")));
    }

    void drop(Connection connection) throws SQLException {
        run(connection, TABLES.stream().map(table -> "DROP TABLE IF EXISTS " + prefix + table));
    }

    /** Returns whether any of the tables exists. */
    boolean isPresent(Connection connection) throws SQLException {
        for (String table : TABLES) {
            try (Statement statement = connection.createStatement()) {
                statement.executeQuery("SELECT COUNT(*) FROM " + prefix + table).close();
                return true;
            } catch (SQLException e) {
                if (!isOfClass(e, SYNTAX_OR_NAME)) {
                    throw e;
                }
                if (!connection.getAutoCommit()) {
                    connection.rollback();
                }
            }
        }
        return false;
    }

    static boolean isOfClass(SQLException failure, String kind) {
        return String.valueOf(failure.getSQLState()).startsWith(kind);
    }

    private static void run(Connection connection, Stream<String> statements) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            for (String sql : statements.toList()) {
                statement.execute(sql);
            }
        }
        if (!connection.getAutoCommit()) {
            connection.commit();
        }
    }
}
