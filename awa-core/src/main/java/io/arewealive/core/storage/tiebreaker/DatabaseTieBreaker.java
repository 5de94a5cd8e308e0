package io.arewealive.core.storage.tiebreaker;

import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.RestoreWait;
import io.arewealive.core.storage.database.TableName;
import io.arewealive.core.storage.database.TableQuery;
import io.arewealive.core.storage.database.UniqueKey;
import io.arewealive.core.storage.database.UnsafeTableException;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.kv.Reading;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/**
 * A tie-breaker in a row of the table {@code awa_witness} of any SQL database. The table is created if it is missing.
 *
 * <p>An update is conditional on the number of the previous record, so that only one of two concurrent writers
 * succeeds.
 */
final class DatabaseTieBreaker implements TieBreaker {

    private static final String CREATE_TABLE = "CREATE TABLE awa_witness (cluster_id VARCHAR(36) NOT NULL PRIMARY KEY,"
            + " place_mark NUMERIC(19) NOT NULL, record_number NUMERIC(18) NOT NULL, content VARCHAR(400) NOT NULL)";
    private static final UniqueKey KEY = new UniqueKey(TableName.unqualified("awa_witness"), List.of("cluster_id"));
    private static final String READ =
            "SELECT place_mark, record_number, content FROM awa_witness WHERE cluster_id = ?";
    private static final String INSERT =
            "INSERT INTO awa_witness (cluster_id, place_mark, record_number, content) VALUES (?, ?, 0, '-')";
    private static final String WRITE =
            "UPDATE awa_witness SET record_number = ?, content = ? WHERE cluster_id = ? AND record_number = ?";

    private final Connections connections;
    private final RestoreWait restoreWait;

    DatabaseTieBreaker(Connections connections, LongSupplier nanos) {
        this.connections = connections;
        this.restoreWait = new RestoreWait(nanos);
    }

    @Override
    public Reading read(UUID clusterId) throws SQLException {
        boolean isFresh = !(connections instanceof KeptConnection kept && kept.isOpen());
        try {
            return use(connection -> readOrMark(connection, clusterId));
        } catch (SQLException e) {
            if (isFresh) {
                throw e;
            }
            // The connection that stays open between calls may have been closed while it was idle, so retry once on a
            // new connection.
            return use(connection -> readOrMark(connection, clusterId));
        }
    }

    /** Runs a task in auto-commit mode, so that it leaves no lock behind if this host fails. */
    private <T> T use(Connections.Work<T> work) throws SQLException {
        try {
            return connections.use(connection -> {
                connection.setAutoCommit(true);
                return work.with(connection);
            });
        } catch (SQLException e) {
            throw TableQuery.explained(e);
        }
    }

    private Reading readOrMark(LimitedConnection connection, UUID clusterId) throws SQLException {
        Optional<Reading> found = find(connection, clusterId);
        if (found.isEmpty()) {
            KEY.require(connection);
            try (PreparedStatement insert = connection.prepare(INSERT)) {
                insert.setString(1, clusterId.toString());
                insert.setLong(2, TieBreaker.newMark());
                insert.executeUpdate();
            } catch (SQLException e) {
                // The other node may have inserted the row.
                return find(connection, clusterId).orElseThrow(() -> e);
            }
            found = find(connection, clusterId);
        }
        return found.orElseThrow(() -> new SQLException("no row could be inserted into the table awa_witness"));
    }

    private Optional<Reading> find(LimitedConnection connection, UUID clusterId) throws SQLException {
        return restoreWait.runOrCreate(connection, () -> select(connection, clusterId), CREATE_TABLE);
    }

    private static Optional<Reading> select(LimitedConnection connection, UUID clusterId) throws SQLException {
        try (PreparedStatement select = connection.prepare(READ)) {
            select.setString(1, clusterId.toString());
            try (ResultSet rows = select.executeQuery()) {
                Optional<Reading> found = rows.next() ? Optional.of(reading(rows)) : Optional.empty();
                if (found.isPresent() && rows.next()) {
                    throw new UnsafeTableException(
                            ProblemCode.TABLE_DUPLICATES,
                            Severity.CRITICAL,
                            "the table awa_witness has several rows for the cluster " + clusterId,
                            "keep only one row, with the highest record_number; then "
                                    + KEY.repair(connection.product(), ""));
                }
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
        return use(connection -> {
            try (PreparedStatement update = connection.prepareWrite(WRITE)) {
                update.setLong(1, next.number());
                update.setString(2, next.text());
                update.setString(3, clusterId.toString());
                update.setLong(4, next.number() - 1);
                return connection.changesRow(update);
            }
        });
    }

    @Override
    public void close() {
        if (connections instanceof KeptConnection kept) {
            kept.close();
        }
    }
}
