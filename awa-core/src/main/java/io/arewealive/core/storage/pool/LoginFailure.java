package io.arewealive.core.storage.pool;

import java.sql.SQLException;
import java.util.Set;

/** Why a database has not accepted a login. */
enum LoginFailure {
    /** The server is down or starting. */
    UNREACHABLE,
    /** The connection limit of the server, the database or the user has been reached. */
    LIMIT,
    /** The user name or password is wrong, or the user is not allowed to log in. */
    AUTHORIZATION,
    OTHER;

    private static final Set<String> UNREACHABLE_STATES = Set.of("08000", "08001", "08006", "08S01", "57P03");

    /**
     * The SQL state prefixes for wrong credentials and, on PostgreSQL, for a missing privilege, a missing database, and
     * a database that allows no connections.
     */
    private static final Set<String> DENIAL_STATES = Set.of("28", "42501", "3D000", "55000");

    private static final String LIMIT_STATE = "53300";

    /** The MySQL and MariaDB error codes for connection limits, which have no specific SQL state. */
    private static final Set<Integer> LIMIT_CODES = Set.of(1040, 1203, 1226);

    static LoginFailure of(SQLException e) {
        String state = String.valueOf(e.getSQLState());
        if (state.equals(LIMIT_STATE) || LIMIT_CODES.contains(e.getErrorCode())) {
            return LIMIT;
        }
        if (UNREACHABLE_STATES.contains(state)) {
            return UNREACHABLE;
        }
        return DENIAL_STATES.stream().anyMatch(state::startsWith) ? AUTHORIZATION : OTHER;
    }
}
