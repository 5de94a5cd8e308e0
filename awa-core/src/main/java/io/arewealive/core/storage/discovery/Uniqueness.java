package io.arewealive.core.storage.discovery;

import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.DuplicateRows;
import io.arewealive.core.consensus.discovery.RowChange;
import io.arewealive.core.storage.database.DatabaseProduct;
import io.arewealive.core.storage.database.LimitedConnection;
import io.arewealive.core.storage.database.TableName;
import io.arewealive.core.storage.database.UniqueKey;
import io.arewealive.core.storage.database.UnsafeTableException;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Prevents a node from using the discovery table while the table's keys are not unique. The metadata is read only when
 * the table may have been replaced: on first use, after a failure or a conflict, and before a missing row is inserted.
 * Thread-safe.
 */
final class Uniqueness {
    private static final List<String> KEY_COLUMNS = List.of("cluster_name", "entry_key");

    /**
     * The maximum number of rows that the remedy's {@code DELETE} statement lists, so that the remedy fits into a
     * status.
     */
    private static final int MAX_DELETIONS = 500;

    private final String cluster;
    private final ConfiguredSchema schema;
    private volatile boolean isDoubted = true;

    Uniqueness(String cluster, ConfiguredSchema schema) {
        this.schema = schema;
        this.cluster = cluster;
    }

    void doubt() {
        isDoubted = true;
    }

    /** Throws if the primary key is known to be missing. */
    void requireKey(LimitedConnection connection, List<RowChange> changes) throws SQLException {
        if (isDoubted || changes.stream().anyMatch(change -> change.expectedRevision() == RowChange.ABSENT)) {
            connection.setAutoCommit(true);
            new UniqueKey(schema.table(connection), KEY_COLUMNS).require(connection);
            isDoubted = false;
        }
    }

    void rejectDuplicates(LimitedConnection connection, List<DiscoveryRow> rows) throws SQLException {
        List<DuplicateRows> duplicates = DuplicateRows.in(rows);
        if (!duplicates.isEmpty()) {
            throw new UnsafeTableException(
                    ProblemCode.TABLE_DUPLICATES,
                    Severity.CRITICAL,
                    "the table awa_discovery has several rows for one key, as after a failed restore, so it is not used",
                    "keep the instances running; "
                            + remedy(connection.product(), schema.table(connection), duplicates));
        }
    }

    private String remedy(DatabaseProduct product, TableName table, List<DuplicateRows> duplicates) {
        List<String> outdated = new ArrayList<>();
        for (DuplicateRows each : duplicates) {
            Optional<List<Long>> revisions = each.outdatedRevisions();
            if (revisions.isEmpty()) {
                return "the rows with the entry_key " + quoted(each.key())
                        + " are not versions of the same data: save the table, and delete the rows that you do not want to keep";
            }
            revisions
                    .get()
                    .forEach(revision ->
                            outdated.add("entry_key = " + quoted(each.key()) + " AND revision = " + revision));
        }
        String deletion = outdated.stream()
                .limit(MAX_DELETIONS)
                .collect(Collectors.joining(
                        " OR ",
                        "DELETE FROM " + table.sql() + " WHERE cluster_name = " + quoted(cluster) + " AND (",
                        "); "));
        return "to retain the newest data, "
                + new UniqueKey(table, KEY_COLUMNS).repair(product, outdated.isEmpty() ? "" : deletion);
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
