package io.arewealive.core.storage.database;

import io.arewealive.internal.show.FailureText;
import java.sql.SQLException;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * Delays the creation of a table that this process has seen before. A restore drops the table and then creates it, and
 * fails if AWA has created the table in between. There is no delay with an embedded database, whose tables only the
 * application itself drops. Thread-safe.
 */
public final class RestoreWait {
    /** How long a table must have been missing before it is created again. */
    public static final Duration DURATION = Duration.ofSeconds(30);

    /** An SQL state that callers do not mistake for a missing table. */
    private static final String DATA_ERROR = "22000";

    private final LongSupplier nanos;

    // guarded by this
    private boolean hasSeenTable;
    private OptionalLong missingSinceNanos = OptionalLong.empty();

    public RestoreWait(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Like {@link TableQuery#runOrCreate}, but throws instead of creating a table that a restore may be replacing. */
    public <T> T runOrCreate(LimitedConnection connection, TableQuery<T> query, String createTable)
            throws SQLException {
        TableQuery<T> observed = () -> run(connection, query);
        return observed.runOrCreate(connection.jdbc(), createTable);
    }

    private <T> T run(LimitedConnection connection, TableQuery<T> query) throws SQLException {
        // Decide before the query runs, because another thread may create the table for the first time meanwhile.
        boolean isExpected = hasSeenTable();
        try {
            T result = query.run();
            found();
            return result;
        } catch (SQLException e) {
            if (isExpected && TableQuery.mayBeMissing(e) && !connection.isInProcess() && beginOrContinueWait()) {
                throw new SQLException(
                        "the table has disappeared or is no longer readable (" + FailureText.firstLine(e)
                                + "); AWA waits " + DURATION.toSeconds()
                                + " s for a restore before it creates the table again",
                        DATA_ERROR,
                        e);
            }
            throw e;
        }
    }

    private synchronized boolean hasSeenTable() {
        return hasSeenTable;
    }

    private synchronized void found() {
        hasSeenTable = true;
        missingSinceNanos = OptionalLong.empty();
    }

    /** Records that the table is missing, and returns true if it must not be created yet. */
    private synchronized boolean beginOrContinueWait() {
        long now = nanos.getAsLong();
        long since = missingSinceNanos.orElse(now);
        missingSinceNanos = OptionalLong.of(since);
        return now - since < DURATION.toNanos();
    }
}
