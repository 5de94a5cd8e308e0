package io.arewealive.benchmarks.coordination;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuUsage;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.harness.WarmUp;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import io.arewealive.benchmarks.workload.JobRuns;
import io.arewealive.benchmarks.workload.Postgres;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Measures how late jobs begin that are all due at the same time, and the CPU time of a whole period, including that of the database. Three instances share a PostgreSQL
 * server. The measurement fails unless each job runs exactly once at each due time, and not early.
 */
public final class JobBenchmark {

    private record Load(String prefix, int jobs, Duration period) {}

    private static final Load THOUSAND = new Load(MeasurementNames.JOBS_1_000, 1_000, Duration.ofSeconds(5));
    private static final Load TEN_THOUSAND = new Load(MeasurementNames.JOBS_10_000, 10_000, Duration.ofSeconds(30));

    /** The CPU time is read this long before a due time, so that reading it delays no job. */
    private static final Duration MARGIN = Duration.ofMillis(500);

    private final BenchmarkContext context;

    public JobBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException {
        measureAwa();
        measurePeer("db-scheduler tuned", "DbSchedulerPeer");
        measurePeer("Quartz tuned", "QuartzPeer");
    }

    private void measureAwa() throws InterruptedException {
        for (String profile : context.profiles()) {
            context.attempt("jobs with the profile " + profile, () -> {
                try (var cluster = new ServiceCluster(context)) {
                    cluster.limitRuns(JobRuns.THREADS);
                    cluster.startWithDatabase(profile);
                    measureRounds(cluster, THOUSAND).report(context.report(), profile);
                    measureEntries(cluster, THOUSAND).report(context.report(), profile);
                    measureRounds(cluster, TEN_THOUSAND).report(context.report(), profile);
                }
            });
        }
    }

    private void measurePeer(String peer, String mainClass) throws InterruptedException {
        context.measurePeer(peer, () -> {
            try (var cluster = new ServiceCluster(context)) {
                cluster.startPeer(mainClass);
                measureRounds(cluster, THOUSAND).reportPeer(context.report(), peer);
            }
        });
    }

    /** Counts the log entries of whole periods of the jobs that are scheduled. */
    private Rounds measureEntries(ServiceCluster cluster, Load load) throws IOException, InterruptedException {
        var rounds = new Rounds();
        Instant due = JobRuns.nextDue(Instant.now().plus(MARGIN), load.period());
        sleepUntilBefore(due);
        long before = Long.parseLong(cluster.leader().execute("entries"));
        for (int round = 1; round <= context.rounds(); round++) {
            sleepUntilBefore(due.plus(load.period().multipliedBy(round)));
            long after = Long.parseLong(cluster.leader().execute("entries"));
            rounds.add(
                    load.prefix() + MeasurementNames.JOB_ENTRIES, "entries", (after - before) / (double) load.jobs());
            before = after;
        }
        return rounds;
    }

    private Rounds measureRounds(ServiceCluster cluster, Load load)
            throws IOException, InterruptedException, SQLException {
        long database = Postgres.postmaster();
        cluster.executeOnAll("schedule " + load.jobs() + " " + load.period());
        if (load.equals(THOUSAND)) {
            WarmUp.run(time -> Thread.sleep(time.toMillis()));
        }
        Instant first =
                JobRuns.nextDue(Instant.now(), load.period()).plus(load.period().multipliedBy(2));
        List<Instant> dueTimes = Stream.iterate(first, due -> due.plus(load.period()))
                .limit(context.rounds())
                .toList();
        var rounds = new Rounds();
        double before = cpuSecondsBefore(first, cluster, database);
        for (Instant due : dueTimes) {
            double after = cpuSecondsBefore(due.plus(load.period()), cluster, database);
            rounds.add(load.prefix() + MeasurementNames.JOB_CPU, "s", after - before);
            before = after;
        }
        for (Instant due : dueTimes) {
            double[] lateness = sortedLateness(awaitRuns(cluster, load, due), load.jobs());
            rounds.add(load.prefix() + MeasurementNames.JOB_MEDIAN_LATENESS, "ms", lateness[lateness.length / 2]);
            rounds.add(load.prefix() + MeasurementNames.JOB_MAXIMUM_LATENESS, "ms", lateness[lateness.length - 1]);
        }
        return rounds;
    }

    private static double cpuSecondsBefore(Instant due, ServiceCluster cluster, long database)
            throws IOException, InterruptedException {
        sleepUntilBefore(due);
        return CpuUsage.secondsWithoutCompilers(cluster.pids()) + CpuUsage.secondsWithChildren(database);
    }

    private static void sleepUntilBefore(Instant due) throws InterruptedException {
        Thread.sleep(
                Math.max(0, Duration.between(Instant.now(), due.minus(MARGIN)).toMillis()));
    }

    /** Returns the runs of a due time, after waiting up to a further period for missing ones. */
    private static List<JobRuns.Run> awaitRuns(ServiceCluster cluster, Load load, Instant due) {
        Instant deadline = Instant.now().plus(load.period());
        return Wait.forValue("the runs of " + due, MARGIN, () -> {
            List<JobRuns.Run> runs = JobRuns.parse(String.join(" ", cluster.executeOnAll("runs " + due)));
            return runs.size() >= load.jobs() || Instant.now().isAfter(deadline) ? Optional.of(runs) : Optional.empty();
        });
    }

    /** Checks the runs of one due time, and returns their lateness in ascending order. */
    static double[] sortedLateness(List<JobRuns.Run> runs, int jobs) {
        long distinct = runs.stream().map(JobRuns.Run::job).distinct().count();
        if (distinct != jobs || runs.size() != jobs) {
            throw new IllegalStateException("at one due time, " + (jobs - distinct) + " of " + jobs
                    + " jobs did not run, and " + (runs.size() - distinct) + " runs were repetitions");
        }
        double[] lateness =
                runs.stream().mapToDouble(JobRuns.Run::latenessMillis).sorted().toArray();
        if (lateness[0] < 0) {
            throw new IllegalStateException("a job ran " + -lateness[0] + " ms before its due time");
        }
        return lateness;
    }
}
