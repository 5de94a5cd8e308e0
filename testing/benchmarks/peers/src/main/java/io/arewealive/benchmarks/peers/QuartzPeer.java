package io.arewealive.benchmarks.peers;

import com.zaxxer.hikari.HikariDataSource;
import io.arewealive.benchmarks.workload.JobRuns;
import io.arewealive.benchmarks.workload.Postgres;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.quartz.Job;
import org.quartz.JobBuilder;
import org.quartz.JobDetail;
import org.quartz.JobExecutionContext;
import org.quartz.Scheduler;
import org.quartz.SchedulerException;
import org.quartz.SimpleScheduleBuilder;
import org.quartz.Trigger;
import org.quartz.TriggerBuilder;
import org.quartz.impl.StdSchedulerFactory;
import org.quartz.utils.ConnectionProvider;
import org.quartz.utils.DBConnectionManager;

/** An instance of clustered Quartz on PostgreSQL that is tuned for low lateness: it acquires batches of triggers, but fires none early. */
public final class QuartzPeer {

    /** Also the size of a batch, which cannot exceed the number of free threads. */
    private static final int THREADS = 334;

    private static final String SCHEMA = "/org/quartz/impl/jdbcjobstore/tables_postgres.sql";

    private QuartzPeer() {}

    /** Argument: the name of the instance. */
    public static void main(String... args) throws IOException, SQLException, SchedulerException {
        boolean isFirst = args[0].equals(SchedulerCommands.FIRST_INSTANCE);
        HikariDataSource pool = Postgres.pool();
        if (isFirst) {
            try (InputStream schema = Scheduler.class.getResourceAsStream(SCHEMA)) {
                Postgres.execute(pool, new String(schema.readAllBytes(), StandardCharsets.UTF_8));
            }
        }
        DBConnectionManager.getInstance().addConnectionProvider("pool", new Connections(pool));
        Scheduler scheduler = new StdSchedulerFactory(settings(args[0])).getScheduler();
        SchedulerCommands.run((jobs, period, runs) -> {
            scheduler.setJobFactory((trigger, owner) -> new RecordingJob(runs));
            if (isFirst) {
                scheduler.scheduleJobs(jobs(jobs, period), true);
                Postgres.execute(pool, "ANALYZE");
            }
            scheduler.start();
        });
    }

    private static Properties settings(String name) {
        var settings = new Properties();
        settings.setProperty("org.quartz.scheduler.instanceId", name);
        settings.setProperty("org.quartz.scheduler.skipUpdateCheck", "true");
        settings.setProperty("org.quartz.scheduler.idleWaitTime", "2000");
        settings.setProperty("org.quartz.scheduler.batchTriggerAcquisitionMaxCount", Integer.toString(THREADS));
        settings.setProperty("org.quartz.scheduler.batchTriggerAcquisitionFireAheadTimeWindow", "0");
        settings.setProperty("org.quartz.threadPool.threadCount", Integer.toString(THREADS));
        settings.setProperty("org.quartz.jobStore.class", "org.quartz.impl.jdbcjobstore.JobStoreTX");
        settings.setProperty(
                "org.quartz.jobStore.driverDelegateClass", "org.quartz.impl.jdbcjobstore.PostgreSQLDelegate");
        settings.setProperty("org.quartz.jobStore.dataSource", "pool");
        settings.setProperty("org.quartz.jobStore.isClustered", "true");
        settings.setProperty("org.quartz.jobStore.acquireTriggersWithinLock", "true");
        return settings;
    }

    private static Map<JobDetail, Set<? extends Trigger>> jobs(int count, Duration period) {
        Date first = Date.from(JobRuns.nextDue(Instant.now().plus(period), period));
        var schedule = SimpleScheduleBuilder.simpleSchedule()
                .withIntervalInMilliseconds(period.toMillis())
                .repeatForever();
        Map<JobDetail, Set<? extends Trigger>> jobs = new HashMap<>();
        for (int job = 0; job < count; job++) {
            String name = Integer.toString(job);
            jobs.put(
                    JobBuilder.newJob(RecordingJob.class).withIdentity(name).build(),
                    Set.of(TriggerBuilder.newTrigger()
                            .withIdentity(name)
                            .startAt(first)
                            .withSchedule(schedule)
                            .build()));
        }
        return jobs;
    }

    private record RecordingJob(JobRuns runs) implements Job {
        @Override
        public void execute(JobExecutionContext context) {
            runs.add(
                    Integer.parseInt(context.getJobDetail().getKey().getName()),
                    context.getScheduledFireTime().toInstant());
        }
    }

    private record Connections(HikariDataSource pool) implements ConnectionProvider {
        @Override
        public void initialize() {
            // The pool starts with its first connection.
        }

        @Override
        public Connection getConnection() throws SQLException {
            return pool.getConnection();
        }

        @Override
        public void shutdown() {
            pool.close();
        }
    }
}
