package io.arewealive.core.storage.discovery;

import java.sql.SQLException;
import java.util.Set;

/** Recognizes the errors that concurrent writers cause. SQLite has no SQL states, only codes of its own. */
final class SqlConflicts {
    private static final int SQLITE_BUSY = 5;
    private static final int SQLITE_CONSTRAINT = 19;

    /** MySQL and MariaDB have one state for all constraints. These are their codes for null values, foreign keys and checks. */
    private static final Set<Integer> OTHER_CONSTRAINTS = Set.of(1048, 1451, 1452, 4025);

    private SqlConflicts() {}

    static boolean isDuplicate(SQLException e) {
        return has(e, Set.of("23000", "23505"), SQLITE_CONSTRAINT) && !OTHER_CONSTRAINTS.contains(e.getErrorCode());
    }

    /** Returns whether a key exists already, or a transaction was rolled back in favor of another one. */
    static boolean isConflict(SQLException e) {
        return isDuplicate(e) || has(e, Set.of("40001", "40P01"), SQLITE_BUSY);
    }

    private static boolean has(SQLException e, Set<String> states, int sqliteCode) {
        return e.getSQLState() == null ? e.getErrorCode() == sqliteCode : states.contains(e.getSQLState());
    }
}
