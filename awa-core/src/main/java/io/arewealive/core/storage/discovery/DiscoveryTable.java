package io.arewealive.core.storage.discovery;

import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableQuery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * The rows of one cluster in the table {@code awa_discovery}, which is created if it is missing. Each call borrows a connection, and returns
 * it as it was. Thread-safe.
 */
public final class DiscoveryTable {
    static final String CREATE_TABLE =
            "CREATE TABLE awa_discovery (cluster_name VARCHAR(128) NOT NULL, entry_key VARCHAR(64) NOT NULL,"
                    + " revision NUMERIC(18) NOT NULL, content VARCHAR(4000) NOT NULL, PRIMARY KEY (cluster_name, entry_key))";

    private static final String SELECT =
            "SELECT entry_key, revision, content FROM awa_discovery WHERE cluster_name = ?";
    private static final String INSERT =
            "INSERT INTO awa_discovery (revision, content, cluster_name, entry_key) VALUES (?, ?, ?, ?)";
    private static final String IF_UNCHANGED = " WHERE cluster_name = ? AND entry_key = ? AND revision = ?";
    private static final String UPDATE = "UPDATE awa_discovery SET revision = ?, content = ?" + IF_UNCHANGED;
    private static final String DELETE = "DELETE FROM awa_discovery" + IF_UNCHANGED;

    /** The SQL states of a duplicate key, and of a transaction that was rolled back in favor of another one. */
    private static final Set<String> CONFLICTS = Set.of("23000", "23505", "40001", "40P01");

    /** SQLite has no SQL states. These are its codes of a busy database and a violated constraint. */
    private static final Set<Integer> SQLITE_CONFLICTS = Set.of(5, 19);

    private static final int MAX_ROWS = 20_000;

    private final DataSource database;
    private final String cluster;

    public DiscoveryTable(DataSource database, String cluster) {
        this.database = database;
        this.cluster = cluster;
    }

    /** Returns all rows. */
    public List<DiscoveryRow> list() throws SQLException {
        try (var connection = new LimitedConnection(database.getConnection())) {
            return list(connection);
        }
    }

    /** Returns whether the connections are marked as read-only. */
    public boolean isReadOnly() throws SQLException {
        try (Connection connection = database.getConnection()) {
            return connection.isReadOnly();
        }
    }

    /** Returns all rows, after a write that is rolled back because its second change matches no row. */
    public List<DiscoveryRow> listIfWritable() throws SQLException {
        List<DiscoveryRow> rows = list();
        change(List.of(
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("-1", 1, "-")),
                RowChange.put(1, new DiscoveryRow("-2", 1, "-"))));
        return rows;
    }

    /** Returns one row. */
    public Optional<DiscoveryRow> find(String key) throws SQLException {
        return list().stream().filter(row -> row.key().equals(key)).findFirst();
    }

    /** Returns a row, and inserts it with revision 1 if it is missing. Concurrent callers receive the same row. */
    public DiscoveryRow findOrInsert(String key, Supplier<String> content) throws SQLException {
        Optional<DiscoveryRow> found = find(key);
        if (found.isEmpty()) {
            change(List.of(RowChange.put(RowChange.ABSENT, new DiscoveryRow(key, 1, content.get()))));
            found = find(key);
        }
        return found.orElseThrow(() -> new SQLException("no row could be inserted into the table awa_discovery"));
    }

    /** Makes all changes or none, and then reads all rows. */
    public DiscoveryAnswer.Listed change(List<RowChange> changes) throws SQLException {
        try (var connection = new LimitedConnection(database.getConnection())) {
            return new DiscoveryAnswer.Listed(changes.isEmpty() || apply(connection, changes), list(connection));
        }
    }

    private List<DiscoveryRow> list(LimitedConnection connection) throws SQLException {
        TableQuery<List<DiscoveryRow>> query = () -> select(connection);
        List<DiscoveryRow> rows = query.runOrCreate(connection.jdbc(), CREATE_TABLE);
        connection.endTransaction(true);
        return rows;
    }

    private List<DiscoveryRow> select(LimitedConnection connection) throws SQLException {
        List<DiscoveryRow> rows = new ArrayList<>();
        try (PreparedStatement select = connection.prepare(SELECT)) {
            select.setString(1, cluster);
            select.setMaxRows(MAX_ROWS);
            try (ResultSet result = select.executeQuery()) {
                while (result.next()) {
                    rows.add(new DiscoveryRow(result.getString(1), result.getLong(2), result.getString(3)));
                }
            }
        }
        if (rows.size() == MAX_ROWS) {
            throw new SQLException("it has " + MAX_ROWS + " or more rows of the cluster " + cluster
                    + "; delete those of former nodes");
        }
        return rows;
    }

    /** All nodes lock rows in the order of their keys, which prevents deadlocks. */
    private boolean apply(LimitedConnection connection, List<RowChange> changes) throws SQLException {
        connection.beginTransaction();
        try {
            boolean applied = true;
            for (RowChange change : changes.stream()
                    .sorted(Comparator.comparing(RowChange::key))
                    .toList()) {
                applied = applied && apply(connection, change);
            }
            connection.endTransaction(applied);
            return applied;
        } catch (SQLException e) {
            boolean isConflict = e.getSQLState() == null
                    ? SQLITE_CONFLICTS.contains(e.getErrorCode())
                    : CONFLICTS.contains(e.getSQLState());
            if (!isConflict) {
                throw e;
            }
            connection.endTransaction(false);
            return false;
        }
    }

    private boolean apply(LimitedConnection connection, RowChange change) throws SQLException {
        boolean exists = change.expectedRevision() != RowChange.ABSENT;
        String write = exists ? UPDATE : INSERT;
        try (PreparedStatement statement = connection.prepare(change.next().isPresent() ? write : DELETE)) {
            int index = 0;
            if (change.next().isPresent()) {
                statement.setLong(++index, change.next().get().revision());
                statement.setString(++index, change.next().get().content());
            }
            statement.setString(++index, cluster);
            statement.setString(++index, change.key());
            if (exists) {
                statement.setLong(++index, change.expectedRevision());
            }
            return statement.executeUpdate() == 1;
        }
    }
}
