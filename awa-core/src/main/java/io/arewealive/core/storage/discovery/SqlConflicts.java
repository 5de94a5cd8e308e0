package io.arewealive.core.storage.discovery;

import java.sql.SQLException;
import java.util.Set;

/**
 * Recognizes the errors that concurrent writers cause. SQLite reports no SQL states, so its vendor error codes are used
 * instead.
 */
final class SqlConflicts {
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_CONSTRAINT = 19;

    /**
     * The MySQL and MariaDB error codes for not-null, foreign key and check violations. These databases report all
     * constraint violations with the same SQL state as a duplicate key.
     */
    private static final Set<Integer> OTHER_CONSTRAINTS = Set.of(1048, 1451, 1452, 4025);

    private SqlConflicts() {}

    static boolean isDuplicate(SQLException e) {
        return has(e, Set.of("23000", "23505"), SQLITE_CONSTRAINT) && !OTHER_CONSTRAINTS.contains(e.getErrorCode());
    }

    /** Returns true for a duplicate key, or for a transaction that was rolled back in favor of another transaction. */
    static boolean isConflict(SQLException e) {
        return isDuplicate(e) || has(e, Set.of("40001", "40P01"), SQLITE_BUSY);
    }

    private static boolean has(SQLException e, Set<String> states, int sqliteCode) {
        return e.getSQLState() == null ? e.getErrorCode() == sqliteCode : states.contains(e.getSQLState());
    }
}
