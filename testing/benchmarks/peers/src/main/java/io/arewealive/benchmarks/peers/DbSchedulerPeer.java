package io.arewealive.benchmarks.peers;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.Task;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import io.arewealive.benchmarks.workload.JobRuns;
import io.arewealive.benchmarks.workload.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import javax.sql.DataSource;

/** An instance of db-scheduler on PostgreSQL that is tuned for low lateness: it polls often, and locks and fetches a batch in one statement. */
public final class DbSchedulerPeer {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** The next batch is fetched when this many runs for each thread remain. */
    private static final double LOWER_LIMIT = 1;

    /** The size of a batch, in runs for each thread. */
    private static final double UPPER_LIMIT = 4;

    private static final String SCHEMA = """
            DROP TABLE IF EXISTS scheduled_tasks;
            CREATE TABLE scheduled_tasks (
                task_name TEXT, task_instance TEXT, task_data BYTEA, execution_time TIMESTAMPTZ NOT NULL, picked BOOLEAN NOT NULL,
                picked_by TEXT, last_success TIMESTAMPTZ, last_failure TIMESTAMPTZ, consecutive_failures INT, last_heartbeat TIMESTAMPTZ,
                version BIGINT NOT NULL, priority SMALLINT, PRIMARY KEY (task_name, task_instance));
            CREATE INDEX ON scheduled_tasks (execution_time)
            """;

    private DbSchedulerPeer() {}

    /** Argument: the name of the instance. */
    public static void main(String... args) throws IOException, SQLException {
        boolean isFirst = args[0].equals(SchedulerCommands.FIRST_INSTANCE);
        DataSource pool = Postgres.pool();
        if (isFirst) {
            Postgres.execute(pool, SCHEMA);
        }
        SchedulerCommands.run((jobs, period, runs) -> {
            Task<Void> task = task(period, runs);
            Scheduler scheduler = Scheduler.create(pool, task)
                    .schedulerName(() -> args[0])
                    .threads(JobRuns.THREADS)
                    .pollingInterval(POLL_INTERVAL)
                    .pollUsingLockAndFetch(LOWER_LIMIT, UPPER_LIMIT)
                    .build();
            if (isFirst) {
                Instant due = JobRuns.nextDue(Instant.now(), period);
                for (int job = 0; job < jobs; job++) {
                    scheduler.scheduleIfNotExists(task.instance(Integer.toString(job)), due);
                }
                Postgres.execute(pool, "ANALYZE");
            }
            scheduler.start();
        });
    }

    private static Task<Void> task(Duration period, JobRuns runs) {
        return Tasks.custom("job", Void.class).execute((instance, context) -> {
            runs.add(Integer.parseInt(instance.getId()), context.getExecution().executionTime);
            return (complete, operations) ->
                    operations.reschedule(complete, JobRuns.nextDue(complete.getTimeDone(), period));
        });
    }
}
