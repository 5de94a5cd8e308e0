package io.arewealive.core.storage.pool;

import java.sql.SQLException;
import java.util.Set;

/** Recognizes the errors with which a read-only server, such as a demoted primary, rejects a write. */
final class ReadOnlyErrors {
    private static final String READ_ONLY_TRANSACTION = "25006";

    /**
     * The error codes of databases that do not report the standard SQL state: 1290 and 1836 of MySQL and MariaDB, 3906
     * of SQL Server, and 16000 of Oracle. If another database uses one of these codes, the only consequence is that a
     * healthy connection is replaced.
     */
    private static final Set<Integer> VENDOR_CODES = Set.of(1290, 1836, 3906, 16000);

    private ReadOnlyErrors() {}

    /** Returns true if the failure, or one of its causes, shows that the session cannot write. */
    static boolean isReadOnly(SQLException failure) {
        for (Throwable each : failure) {
            if (each instanceof SQLException e
                    && (READ_ONLY_TRANSACTION.equals(e.getSQLState()) || VENDOR_CODES.contains(e.getErrorCode()))) {
                return true;
            }
        }
        return false;
    }
}
