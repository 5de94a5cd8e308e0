package io.arewealive.benchmarks.store;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import io.arewealive.benchmarks.workload.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;

/** Measures how much PostgreSQL writes to its WAL, extrapolated to a day. A round is too short for what happens every few minutes, so checkpoints and
 * autovacuum are left out. */
public final class WalBenchmark {
    /** Long enough to fill the history of a job. */
    private static final Duration WARM_UP = Duration.ofSeconds(12);

    private static final Duration SETTLING = Duration.ofSeconds(3);

    /** Four renewals of the row of an instance. */
    private static final Duration ROUND = Duration.ofSeconds(15);

    private static final String EACH_SECOND = "schedule 1 PT1S";
    private static final String DAILY = "schedule 1 P1D";

    private final BenchmarkContext context;

    public WalBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException, SQLException {
        setAutovacuum("off");
        try {
            measureAll();
        } finally {
            setAutovacuum("on");
        }
    }

    private static void setAutovacuum(String value) throws SQLException {
        try (var pool = Postgres.pool()) {
            Postgres.execute(pool, "ALTER SYSTEM SET autovacuum = " + value);
            Postgres.execute(pool, "SELECT pg_reload_conf()");
        }
    }

    private void measureAll() throws InterruptedException {
        for (int size : List.of(1, 3)) {
            for (String profile : context.profiles()) {
                context.attempt("the WAL with the profile " + profile, () -> measureAwa(size, profile));
            }
            measurePeer(size, "ShedLock", "ShedLockPeer");
            measurePeer(size, "db-scheduler tuned", "DbSchedulerPeer");
        }
    }

    private void measureAwa(int size, String profile) throws IOException, InterruptedException, SQLException {
        // The WAL depends on the options of the table and on its free space, so each version creates its own.
        try (var pool = Postgres.pool()) {
            Postgres.execute(pool, "DROP TABLE IF EXISTS awa_discovery");
        }
        try (var cluster = new ServiceCluster(context, size)) {
            cluster.startWithDatabase(profile);
            cluster.executeOnAll(EACH_SECOND);
            measureRounds(MeasurementNames.WAL_JOB + size, WARM_UP, context.rounds())
                    .report(context.report(), profile);
            cluster.executeOnAll(DAILY);
            measureRounds(MeasurementNames.WAL_IDLE + size, SETTLING, context.rounds())
                    .report(context.report(), profile);
            cluster.executeOnAll("lead 1");
            measureRounds(MeasurementNames.WAL_TASK + size, SETTLING, context.rounds())
                    .report(context.report(), profile);
        }
    }

    private void measurePeer(int size, String peer, String mainClass) throws InterruptedException {
        context.measurePeer(peer, () -> {
            try (var cluster = new ServiceCluster(context, size)) {
                cluster.startPeer(mainClass);
                cluster.executeOnAll(EACH_SECOND);
                measureSteady(MeasurementNames.WAL_JOB + size).reportPeer(context.report(), peer);
            }
        });
    }

    /** Measures a load whose writes are all alike. */
    private Rounds measureSteady(String name) throws InterruptedException, SQLException {
        return measureRounds(name, SETTLING, Math.max(1, context.rounds() / 3));
    }

    private static Rounds measureRounds(String name, Duration warmUp, int count)
            throws InterruptedException, SQLException {
        var rounds = new Rounds();
        try (var pool = Postgres.pool()) {
            Thread.sleep(warmUp.toMillis());
            for (int round = 0; round < count; round++) {
                long before = walBytes(pool);
                Thread.sleep(ROUND.toMillis());
                rounds.add(
                        name,
                        "MB a day",
                        (walBytes(pool) - before) / 1e6 * Duration.ofDays(1).dividedBy(ROUND));
            }
        }
        return rounds;
    }

    private static long walBytes(DataSource pool) throws SQLException {
        try (var connection = pool.getConnection();
                var statement = connection.createStatement();
                var result = statement.executeQuery("SELECT pg_current_wal_insert_lsn() - '0/0'")) {
            result.next();
            return result.getLong(1);
        }
    }
}
