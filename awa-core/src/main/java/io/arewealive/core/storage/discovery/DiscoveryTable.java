package io.arewealive.core.storage.discovery;

import io.arewealive.core.base.thread.AsyncLogger;
import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryAnswer;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.LogAnswer;
import io.arewealive.core.consensus.discovery.LogCodec;
import io.arewealive.core.consensus.discovery.LogRequest;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.consensus.raft.LogWrite;
import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.RestoreWait;
import io.arewealive.core.storage.database.SchemaName;
import io.arewealive.core.storage.database.TableQuery;
import io.arewealive.core.storage.pool.Connections;
import io.arewealive.internal.show.FailureText;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.sql.DataSource;

/** Reads and writes one cluster's rows in the table {@code awa_discovery}. Thread-safe. */
public final class DiscoveryTable {
    /** The class of SQL states for a lost connection, which says nothing about the table. */
    private static final String CONNECTION_FAILURES = "08";

    // In these statements, %s stands for the name of the table.
    private static final String SELECT =
            "SELECT entry_key, revision, content, cluster_name FROM %s WHERE cluster_name = ?";
    private static final String INSERT =
            "INSERT INTO %s (revision, content, cluster_name, entry_key) VALUES (?, ?, ?, ?)";
    private static final String IF_UNCHANGED = " WHERE cluster_name = ? AND entry_key = ? AND revision = ?";
    private static final String UPDATE = "UPDATE %s SET revision = ?, content = ?" + IF_UNCHANGED;
    private static final String DELETE = "DELETE FROM %s" + IF_UNCHANGED;

    private static final AsyncLogger LOG = AsyncLogger.named("io.arewealive");
    private static final int MAX_ROWS = 20_000;

    /** An SQL state that callers do not mistake for a missing table. */
    static final String DATA_ERROR = "22000";

    /** The SQL state with which AWA refuses a schema because using it would start a second cluster. */
    public static final String SECOND_CLUSTER = "22AWA";

    private final Connections database;
    private final String cluster;
    private final boolean createsTable;
    private final ConfiguredSchema schema;
    private final Uniqueness uniqueness;
    private final RestoreWait restoreWait;
    private final Optional<SameNameClusters> others;
    private final AtomicBoolean wasPresent = new AtomicBoolean();
    private final TableLocation location = new TableLocation();

    /**
     * Creates an instance that uses the default schema and borrows a connection for each call. The instance has no
     * clock, so it waits indefinitely for the restore of a table that it has seen.
     */
    public DiscoveryTable(DataSource database, String cluster, boolean createsTable) {
        this(Connections.borrowedFrom(database), cluster, createsTable, Optional.empty(), Optional.empty(), () -> 0);
    }

    /**
     * Creates an instance.
     *
     * @param createsTable whether to create the table if it is missing
     * @param schema the schema of the table; empty for the default schema of the connections
     * @param others the detector of other clusters with the same name. Each call that submits changes also updates the
     *     detector, using the same connection
     * @param nanos a monotonic clock
     */
    public DiscoveryTable(
            Connections database,
            String cluster,
            boolean createsTable,
            Optional<String> schema,
            Optional<SameNameClusters> others,
            LongSupplier nanos) {
        this.others = others;
        this.createsTable = createsTable;
        this.database = database;
        this.cluster = cluster;
        this.schema = new ConfiguredSchema(schema, cluster);
        this.uniqueness = new Uniqueness(cluster, this.schema);
        this.restoreWait = new RestoreWait(nanos);
    }

    /** Returns all rows. */
    public List<DiscoveryRow> list() throws SQLException {
        return change(List.of()).rows();
    }

    /**
     * Returns true if the database runs inside this process, which means that other hosts cannot use it. Returns false
     * until the table has been read.
     */
    public boolean isInProcess() {
        return location.isInProcess();
    }

    /** Returns whether the connections are marked as read-only. */
    public boolean isReadOnly() throws SQLException {
        return use(connection -> connection.jdbc().isReadOnly());
    }

    /**
     * Returns all rows, and verifies with a test write that the table is writable. The test write leaves nothing
     * behind: its second change deliberately matches no row, which causes a rollback.
     */
    public List<DiscoveryRow> listIfWritable() throws SQLException {
        List<DiscoveryRow> rows = list();
        change(List.of(
                RowChange.put(RowChange.ABSENT, new DiscoveryRow("-1", 1, "-")),
                RowChange.put(1, new DiscoveryRow("-2", 1, "-"))));
        return rows;
    }

    /** Returns one row. */
    public Optional<DiscoveryRow> find(String key) throws SQLException {
        return DiscoveryRow.find(list(), key);
    }

    /**
     * Returns the row with this key, first inserting it with revision 1 if it is missing. Concurrent callers receive
     * the same row.
     */
    public DiscoveryRow findOrInsert(String key, Supplier<String> content) throws SQLException {
        Optional<DiscoveryRow> found = find(key);
        if (found.isEmpty()) {
            change(List.of(RowChange.put(RowChange.ABSENT, new DiscoveryRow(key, 1, content.get()))));
            found = find(key);
        }
        return found.orElseThrow(() -> new SQLException("no row could be inserted into the table awa_discovery"));
    }

    /** Applies the changes atomically, and then reads all rows. */
    public DiscoveryAnswer.Listed change(List<RowChange> changes) throws SQLException {
        return use(connection -> {
            if (changes.isEmpty()) {
                // Read the rows before checking the primary key. Reading creates the table if it is missing, and
                // duplicate rows should be reported before a missing key.
                List<DiscoveryRow> rows = list(connection);
                uniqueness.requireKey(connection, changes);
                return new DiscoveryAnswer.Listed(true, rows);
            }
            uniqueness.requireKey(connection, changes);
            var answer = new DiscoveryAnswer.Listed(apply(connection, changes), list(connection));
            if (others.isPresent()) {
                others.get().update(connection, schema.table(connection));
            }
            return answer;
        });
    }

    /** Executes a request on the log that is stored in the table. Each statement runs in auto-commit mode. */
    public LogAnswer execute(LogRequest request) throws SQLException {
        return use(connection -> execute(connection, request));
    }

    private <T> T use(Connections.Work<T> work) throws SQLException {
        try {
            return database.use(work);
        } catch (SQLException e) {
            uniqueness.doubt();
            throw TableQuery.explained(e);
        } catch (RuntimeException e) {
            uniqueness.doubt();
            throw e;
        }
    }

    private LogAnswer execute(LimitedConnection connection, LogRequest request) throws SQLException {
        connection.setAutoCommit(true);
        var blocks = new LogBlocks(connection, schema.table(connection), cluster);
        if (request instanceof LogRequest.Read read) {
            return new LogAnswer.Blocks(blocks.read(read.last()));
        }
        if (request instanceof LogRequest.Discard discard) {
            uniqueness.requireKey(connection, List.of());
            long limit = LogCodec.discardLimit(select(connection), discard.firstNeeded());
            return new LogAnswer.Done(blocks.discard(limit));
        }
        LogWrite write = ((LogRequest.Write) request).write();
        if (write.isCheck()) {
            return new LogAnswer.Done(LogCodec.passesCheck(select(connection), write.head()));
        }
        DiscoveryRow head = LogCodec.rowOf(write.head());
        List<RowChange> changes = List.of(RowChange.put(write.expectedRevision(), head));
        uniqueness.requireKey(connection, changes);
        blocks.insert(write);
        return new LogAnswer.Done(apply(connection, changes) || isStored(connection, head));
    }

    /**
     * Returns true if an earlier attempt has already stored this row. On PostgreSQL, a row can be visible before the
     * synchronous standby has received it. This method therefore writes the row again on PostgreSQL, because a write
     * waits for the standby.
     */
    private boolean isStored(LimitedConnection connection, DiscoveryRow row) throws SQLException {
        return select(connection).contains(row)
                && (connection.product() != DatabaseProduct.POSTGRESQL
                        || apply(connection, List.of(RowChange.put(row.revision(), row))));
    }

    private List<DiscoveryRow> list(LimitedConnection connection) throws SQLException {
        connection.setAutoCommit(true);
        DiscoverySql sql = dialect(connection);
        TableQuery<List<DiscoveryRow>> query = () -> selectOrReportLoss(connection);
        try {
            return createsTable ? restoreWait.runOrCreate(connection, query, sql.createTable()) : query.run();
        } catch (SQLException e) {
            boolean isCreationFailure = Stream.of(e.getSuppressed()).anyMatch(SQLException.class::isInstance);
            if (String.valueOf(e.getSQLState()).startsWith(CONNECTION_FAILURES)
                    || (!TableQuery.mayBeMissing(e) && !isCreationFailure)) {
                throw e;
            }
            throw new SQLException(
                    explain(connection, e) + ": " + sql.createTableForOperators(),
                    e.getSQLState(),
                    e.getErrorCode(),
                    e);
        }
    }

    /**
     * Returns why the table cannot be read and what to do about it. The caller appends the {@code CREATE TABLE}
     * statement to this text.
     */
    private String explain(LimitedConnection connection, SQLException failure) throws SQLException {
        SQLException reading = Stream.of(failure.getSuppressed())
                .filter(SQLException.class::isInstance)
                .map(SQLException.class::cast)
                .findFirst()
                .orElse(failure);
        boolean isDenied = connection.product() == DatabaseProduct.POSTGRESQL
                && TableQuery.ACCESS_DENIED.equals(reading.getSQLState());
        if (isDenied && !createsTable) {
            return FailureText.firstLine(reading)
                    + "; grant the database user USAGE on the schema, and SELECT, INSERT, UPDATE and DELETE on the table."
                    + " If the table is missing, create it";
        }
        String reason = createsTable
                ? String.valueOf(failure.getMessage())
                : FailureText.firstLine(failure)
                        + "; with awa.discovery.create-table=false, wait until the table is restored, or create it yourself";
        return schema.isSet() || isDenied
                ? reason
                : findInOtherSchema(connection, reading).orElse(reason);
    }

    /**
     * Returns advice if the table exists outside the default schema, for example because a migration created it there.
     */
    private static Optional<String> findInOtherSchema(LimitedConnection connection, SQLException reading) {
        return Optional.of(SchemaName.othersWith(connection, ConfiguredSchema.DEFAULT_TABLE.name()))
                .filter(names -> !names.isEmpty())
                .map(
                        names -> "it cannot be read in the default schema (" + FailureText.firstLine(reading)
                                + "), but exists in " + String.join(", ", names)
                                + "; set awa.discovery.schema to use that table. Create another table only if you want a separate cluster");
    }

    private DiscoverySql dialect(LimitedConnection connection) throws SQLException {
        return new DiscoverySql(connection.product(), schema.table(connection));
    }

    private String sql(LimitedConnection connection, String statement) throws SQLException {
        return statement.replace("%s", schema.table(connection).sql());
    }

    private List<DiscoveryRow> selectOrReportLoss(LimitedConnection connection) throws SQLException {
        try {
            List<DiscoveryRow> rows = select(connection);
            if (!wasPresent.get()) {
                location.found(connection);
                wasPresent.set(true);
            }
            return rows;
        } catch (SQLException e) {
            if (!TableQuery.mayBeMissing(e) || SqlConflicts.isConflict(e)) {
                throw e;
            }
            Optional<String> elsewhere = schema.isSet() ? Optional.empty() : location.findElsewhere(connection);
            if (elsewhere.isPresent()) {
                throw new SQLException(
                        "it is in " + elsewhere.get()
                                + ", which this connection does not use; correct its schema, set awa.discovery.schema, or give AWA a dedicated pool",
                        DATA_ERROR,
                        e);
            }
            if (wasPresent.getAndSet(false)) {
                LOG.warn(
                        "cluster={} the table awa_discovery has disappeared or is no longer readable; {} (see database-backup.md)",
                        cluster,
                        describeReactionToLoss());
            }
            throw e;
        }
    }

    private String describeReactionToLoss() {
        if (!createsTable) {
            return "AWA waits until the table is restored, because awa.discovery.create-table=false";
        }
        return location.isInProcess()
                ? "AWA creates it again"
                : "AWA creates it again unless it is restored within " + RestoreWait.DURATION.toSeconds() + " s";
    }

    /**
     * Throws if a row shows that the table already holds another cluster whose name differs only in case. A
     * case-insensitive table cannot distinguish the two clusters. The cluster that registered first can continue to use
     * the table.
     */
    private void rejectNamesake(DiscoverySql sql, String key, String name) throws SQLException {
        if (key.equals(ClusterEntry.KEY) || key.equals(DiscoveryRow.KEYS)) {
            throw new SQLException(
                    "it cannot distinguish the cluster " + cluster + " from " + name
                            + "; use that spelling for the same cluster, or separate the two, "
                            + sql.separateNames(),
                    DATA_ERROR);
        }
    }

    private List<DiscoveryRow> select(LimitedConnection connection) throws SQLException {
        List<DiscoveryRow> rows = new ArrayList<>();
        try (PreparedStatement select = connection.prepare(sql(connection, SELECT))) {
            select.setString(1, cluster);
            select.setMaxRows(MAX_ROWS);
            try (ResultSet result = select.executeQuery()) {
                while (result.next()) {
                    if (cluster.equals(result.getString(4))) {
                        rows.add(new DiscoveryRow(result.getString(1), result.getLong(2), result.getString(3)));
                    } else {
                        rejectNamesake(dialect(connection), result.getString(1), result.getString(4));
                    }
                }
            }
        }
        if (rows.size() == MAX_ROWS) {
            throw new SQLException(
                    "it has " + MAX_ROWS + " or more rows of the cluster " + cluster
                            + "; delete the rows of removed nodes",
                    DATA_ERROR);
        }
        uniqueness.rejectDuplicates(connection, rows);
        return rows;
    }

    /**
     * Applies the changes atomically, and returns false after a conflict. All nodes lock rows in key order, which
     * prevents deadlocks. A single change runs in auto-commit mode, so it leaves no lock behind if this node fails.
     */
    private boolean apply(LimitedConnection connection, List<RowChange> changes) throws SQLException {
        connection.setAutoCommit(changes.size() == 1);
        connection.limitTransaction();
        try {
            boolean applied = true;
            for (RowChange change : changes.stream()
                    .sorted(Comparator.comparing(RowChange::key))
                    .toList()) {
                applied = applied && apply(connection, change);
            }
            connection.endTransaction(applied);
            if (!applied) {
                uniqueness.doubt();
            }
            return applied;
        } catch (SQLException e) {
            if (!SqlConflicts.isConflict(e)) {
                throw e;
            }
            connection.endTransaction(false);
            return false;
        }
    }

    private boolean apply(LimitedConnection connection, RowChange change) throws SQLException {
        boolean exists = change.expectedRevision() != RowChange.ABSENT;
        String write = exists ? UPDATE : INSERT;
        try (PreparedStatement statement =
                connection.prepareWrite(sql(connection, change.next().isPresent() ? write : DELETE))) {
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
            return connection.changesRow(statement);
        }
    }
}
