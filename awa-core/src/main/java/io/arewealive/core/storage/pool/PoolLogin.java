package io.arewealive.core.storage.pool;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * Logs in with a pool's credentials. If a login fails because the database is unreachable, further attempts reuse the
 * same credentials for a while, because fetching credentials may call a remote service. Thread-safe.
 */
final class PoolLogin {
    private static final long REUSE_NANOS = Duration.ofSeconds(30).toNanos();

    private final HikariPool pool;
    private final LongSupplier nanos;
    private volatile Optional<Fetched> unused = Optional.empty();

    private record Fetched(HikariPool.Credentials credentials, long nanos) {}

    PoolLogin(HikariPool pool, LongSupplier nanos) {
        this.pool = pool;
        this.nanos = nanos;
    }

    Connection connect() throws SQLException {
        Optional<Fetched> earlier = unused.filter(each -> nanos.getAsLong() - each.nanos() < REUSE_NANOS);
        unused = Optional.empty();
        Fetched fetched = earlier.orElseGet(() -> new Fetched(pool.credentials(), nanos.getAsLong()));
        try {
            return pool.connect(fetched.credentials());
        } catch (SQLException e) {
            if (LoginFailure.of(e) == LoginFailure.UNREACHABLE) {
                unused = Optional.of(fetched);
            } else if (earlier.isPresent()) {
                // Retry with fresh credentials, because the reused credentials may have changed during the outage.
                return connect();
            }
            throw e;
        }
    }
}
