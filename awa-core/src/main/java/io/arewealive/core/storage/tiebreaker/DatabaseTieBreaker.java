package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableQuery;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A tie-breaker in a row of the table {@code awa_witness} of any SQL database. The table is created if it is missing.
 *
 * <p>An update selects the row by the number of the previous record, so that only one of two concurrent writers succeeds.
 */
final class DatabaseTieBreaker implements TieBreaker {

    private static final String CREATE_TABLE = "CREATE TABLE awa_witness (cluster_id VARCHAR(36) NOT NULL PRIMARY KEY,"
            + " place_mark NUMERIC(19) NOT NULL, record_number NUMERIC(18) NOT NULL, content VARCHAR(400) NOT NULL)";
    private static final String READ =
            "SELECT place_mark, record_number, content FROM awa_witness WHERE cluster_id = ?";
    private static final String INSERT =
            "INSERT INTO awa_witness (cluster_id, place_mark, record_number, content) VALUES (?, ?, 0, '-')";
    private static final String WRITE =
            "UPDATE awa_witness SET record_number = ?, content = ? WHERE cluster_id = ? AND record_number = ?";

    private final Connections connections;
    private final boolean keepsConnection;
    private @Nullable LimitedConnection open;

    /** Opens connections. */
    interface Connections {
        Connection open() throws SQLException;
    }

    /**
     * Creates a tie-breaker.
     *
     * @param keepsConnection whether a connection stays open until it fails, instead of being returned after each request
     */
    DatabaseTieBreaker(Connections connections, boolean keepsConnection) {
        this.connections = connections;
        this.keepsConnection = keepsConnection;
    }

    @Override
    public Reading read(UUID clusterId) throws SQLException {
        boolean isFresh = open == null;
        try {
            return with(connection -> readOrMark(connection, clusterId));
        } catch (SQLException e) {
            if (isFresh) {
                throw e;
            }
            return with(connection ->
                    readOrMark(connection, clusterId)); // the open connection had ended while it was not used
        }
    }

    /** A task that uses a connection. */
    private interface Work<T> {
        T with(LimitedConnection connection) throws SQLException;
    }

    private <T> T with(Work<T> work) throws SQLException {
        if (!keepsConnection) {
            try (var borrowed = new LimitedConnection(connections.open())) {
                return work.with(borrowed);
            }
        }
        boolean succeeded = false;
        try {
            T result = work.with(connection());
            succeeded = true;
            return result;
        } finally {
            if (!succeeded) {
                close();
            }
        }
    }

    private Reading readOrMark(LimitedConnection connection, UUID clusterId) throws SQLException {
        Optional<Reading> found = find(connection, clusterId);
        if (found.isEmpty()) {
            try (PreparedStatement insert = connection.prepare(INSERT)) {
                insert.setString(1, clusterId.toString());
                insert.setLong(2, TieBreaker.newMark());
                insert.executeUpdate();
            } catch (SQLException e) {
                connection.endTransaction(false); // the other node may have inserted it
            }
            connection.endTransaction(true);
            found = find(connection, clusterId);
        }
        return found.orElseThrow(() -> new SQLException("no row could be inserted into the table awa_witness"));
    }

    private static Optional<Reading> find(LimitedConnection connection, UUID clusterId) throws SQLException {
        TableQuery<Optional<Reading>> query = () -> select(connection, clusterId);
        return query.runOrCreate(connection.jdbc(), CREATE_TABLE);
    }

    private static Optional<Reading> select(LimitedConnection connection, UUID clusterId) throws SQLException {
        try (PreparedStatement select = connection.prepare(READ)) {
            select.setString(1, clusterId.toString());
            try (ResultSet rows = select.executeQuery()) {
                Optional<Reading> found = rows.next() ? Optional.of(reading(rows)) : Optional.empty();
                connection.endTransaction(true); // otherwise the next read would see the same data again
                return found;
            }
        }
    }

    private static Reading reading(ResultSet row) throws SQLException {
        long number = row.getLong(2);
        return new Reading(
                number == 0 ? Optional.empty() : Optional.of(TieBreakerRecord.of(number, row.getString(3))),
                row.getLong(1));
    }

    @Override
    public boolean write(UUID clusterId, TieBreakerRecord next) throws SQLException {
        return with(connection -> {
            try (PreparedStatement update = connection.prepare(WRITE)) {
                update.setLong(1, next.number());
                update.setString(2, next.text());
                update.setString(3, clusterId.toString());
                update.setLong(4, next.number() - 1);
                boolean isDone = update.executeUpdate() == 1;
                connection.endTransaction(true);
                return isDone;
            }
        });
    }

    private LimitedConnection connection() throws SQLException {
        LimitedConnection connection = open;
        if (connection == null) {
            connection = new LimitedConnection(connections.open());
            open = connection;
        }
        return connection;
    }

    @Override
    public void close() {
        LimitedConnection connection = open;
        open = null;
        if (connection != null) {
            connection.discard();
        }
    }
}
