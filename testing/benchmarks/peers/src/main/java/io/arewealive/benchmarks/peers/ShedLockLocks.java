package io.arewealive.benchmarks.peers;

import io.arewealive.benchmarks.workload.CommandLoop;
import io.arewealive.benchmarks.workload.LockLoad;
import io.arewealive.benchmarks.workload.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.core.ClockProvider;
import net.javacrumbs.shedlock.core.LockConfiguration;
import net.javacrumbs.shedlock.provider.jdbctemplate.JdbcTemplateLockProvider;
import org.springframework.jdbc.core.JdbcTemplate;

/** A service that executes a {@link LockLoad} with ShedLock on PostgreSQL, with the clock of the database. */
public final class ShedLockLocks {

    private static final String SCHEMA = """
            CREATE TABLE IF NOT EXISTS shedlock (
                name VARCHAR(64) PRIMARY KEY, lock_until TIMESTAMP NOT NULL, locked_at TIMESTAMP NOT NULL, locked_by VARCHAR(255) NOT NULL)
            """;

    private ShedLockLocks() {}

    /** Executes commands until stdin is closed. */
    public static void main(String... args) throws IOException, SQLException {
        JdbcTemplateLockProvider provider = provider();
        CommandLoop.run(words -> LockLoad.execute(
                words,
                name -> provider.lock(new LockConfiguration(ClockProvider.now(), name, LockLoad.EXPIRY, Duration.ZERO))
                        .orElseThrow(() -> new IllegalStateException(name + " was not acquired"))
                        .unlock()));
    }

    static JdbcTemplateLockProvider provider() throws SQLException {
        DataSource pool = Postgres.pool();
        Postgres.execute(pool, SCHEMA);
        return new JdbcTemplateLockProvider(JdbcTemplateLockProvider.Configuration.builder()
                .withJdbcTemplate(new JdbcTemplate(pool))
                .usingDbTime()
                .build());
    }
}
