package io.arewealive.benchmarks;

import io.arewealive.benchmarks.coordination.ContendedLockBenchmark;
import io.arewealive.benchmarks.coordination.JobBenchmark;
import io.arewealive.benchmarks.coordination.LeaderTaskBenchmark;
import io.arewealive.benchmarks.coordination.LockBenchmark;
import io.arewealive.benchmarks.failure.BusyServiceBenchmark;
import io.arewealive.benchmarks.failure.CpuContentionBenchmark;
import io.arewealive.benchmarks.failure.EqualLeasesBenchmark;
import io.arewealive.benchmarks.failure.FailureDetectionBenchmark;
import io.arewealive.benchmarks.failure.LeaderFailoverBenchmark;
import io.arewealive.benchmarks.failure.LongLeaseBenchmark;
import io.arewealive.benchmarks.failure.NetworkPartitionBenchmark;
import io.arewealive.benchmarks.failure.ProcessPauseBenchmark;
import io.arewealive.benchmarks.footprint.IdleFootprintBenchmark;
import io.arewealive.benchmarks.footprint.LargeClusterBenchmark;
import io.arewealive.benchmarks.footprint.SimulatedClusterBenchmark;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.BenchmarkKeys;
import io.arewealive.benchmarks.health.HealthCheckCpuBenchmark;
import io.arewealive.benchmarks.health.HealthDetectionBenchmark;
import io.arewealive.benchmarks.micro.JmhRunner;
import io.arewealive.benchmarks.monitoring.ClusterCheckBenchmark;
import io.arewealive.benchmarks.monitoring.HttpBenchmark;
import io.arewealive.benchmarks.monitoring.MBeanReadBenchmark;
import io.arewealive.benchmarks.monitoring.ServiceMonitoringBenchmark;
import io.arewealive.benchmarks.monitoring.SnmpBenchmark;
import io.arewealive.benchmarks.monitoring.StatusCommandBenchmark;
import io.arewealive.benchmarks.options.BenchmarkOptions;
import io.arewealive.benchmarks.options.BenchmarkType;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.benchmarks.report.BenchmarkReport;
import io.arewealive.benchmarks.startup.JoinBenchmark;
import io.arewealive.benchmarks.startup.SpringStartBenchmark;
import io.arewealive.benchmarks.startup.StartupBenchmark;
import io.arewealive.benchmarks.store.DatabaseBenchmark;
import io.arewealive.benchmarks.store.KeyValueBenchmark;
import io.arewealive.benchmarks.store.NodeTableUpdateBenchmark;
import io.arewealive.benchmarks.store.WalBenchmark;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures AWA and its peers, which are comparable products, in one run. Prints a line of JSON for each measurement, a table after each
 * benchmark, and at the end a table of all measurements with the environment.
 *
 * <p>Arguments: the launcher's start script, the directory with the peers' jars, then options; {@code testing/benchmarks/usage.txt} lists them.
 * The exit code is 1 if a measurement failed, and 64 if an argument is invalid.
 */
public final class Benchmarks {

    private Benchmarks() {}

    /** Runs the selected benchmarks and exits. */
    public static void main(String... args) throws IOException, InterruptedException {
        System.exit(run(args));
    }

    private static int run(String... args) throws IOException, InterruptedException {
        BenchmarkOptions options;
        try {
            options = BenchmarkOptions.parse(args);
        } catch (IllegalArgumentException e) {
            System.err.println("run: " + e.getMessage());
            return 64;
        }
        Path directory = Files.createTempDirectory("awa-benchmarks");
        var report = new BenchmarkReport();
        var before = BenchmarkEnvironment.current();
        try {
            BenchmarkKeys keys = options.tls()
                    ? BenchmarkKeys.generate(options.script(), directory.resolve("keys"))
                    : BenchmarkKeys.none();
            var context = new BenchmarkContext(options, directory, keys, report, !BaselineProcess.isCurrent());
            for (BenchmarkType type : options.benchmarks()) {
                if (BaselineProcess.isCurrent() && !type.isComparedWithBaseline()) {
                    continue;
                }
                long begin = System.nanoTime();
                measure(context, type, List.of(args).subList(1, args.length));
                report.printNewResults();
                if (context.measuresPeers()) {
                    System.err.println("run: " + type.optionValue() + " took "
                            + Duration.ofNanos(System.nanoTime() - begin).toSeconds() + " s");
                }
            }
        } finally {
            if (report.isComplete()) {
                delete(directory);
            } else {
                System.err.println("run: the files of all servers remain in " + directory);
            }
        }
        report.printSummary(before, BenchmarkEnvironment.current(), options.tls());
        return report.isComplete() ? 0 : 1;
    }

    private static void measure(BenchmarkContext context, BenchmarkType type, List<String> arguments)
            throws InterruptedException {
        String subject = "the benchmark " + type.optionValue();
        boolean hasBaseline = context.options().baseline().isPresent() && type.isComparedWithBaseline();
        // Idle clusters hardly disturb each other, so they share the minutes of waiting.
        boolean isConcurrent = hasBaseline && type == BenchmarkType.IDLE;
        if (!isConcurrent) {
            context.attempt(subject, benchmark(context, type));
        }
        if (hasBaseline) {
            context.attempt(subject + " of the baseline", () -> {
                try (var baseline = new BaselineProcess(context, type, arguments)) {
                    if (isConcurrent) {
                        context.attempt(subject, benchmark(context, type));
                    }
                    baseline.awaitResults();
                }
            });
        }
    }

    private static BenchmarkContext.Task benchmark(BenchmarkContext context, BenchmarkType type) {
        return switch (type) {
            case START -> new StartupBenchmark(context)::measure;
            case EDIT -> new NodeTableUpdateBenchmark(context)::measure;
            case STATUS -> new StatusCommandBenchmark(context)::measure;
            case KILL -> new FailureDetectionBenchmark(context)::measureCrashes;
            case HANG -> new FailureDetectionBenchmark(context)::measureHangs;
            case PAUSE -> new ProcessPauseBenchmark(context)::measure;
            case HEAL -> new NetworkPartitionBenchmark(context)::measure;
            case JOIN -> new JoinBenchmark(context)::measure;
            case IDLE -> new IdleFootprintBenchmark(context)::measure;
            case DATABASE -> new DatabaseBenchmark(context)::measure;
            case JOBS -> new JobBenchmark(context)::measure;
            case LOCKS -> new LockBenchmark(context)::measure;
            case WAL -> new WalBenchmark(context)::measure;
            case QUEUE -> new ContendedLockBenchmark(context)::measure;
            case TASKS -> new LeaderTaskBenchmark(context)::measure;
            case SPRING -> new SpringStartBenchmark(context)::measure;
            case HEALTH ->
                () -> {
                    context.attempt("the detection of failures", new HealthDetectionBenchmark(context)::measure);
                    new HealthCheckCpuBenchmark(context).measure();
                };
            case KV -> new KeyValueBenchmark(context)::measure;
            case MEMORY -> new KeyValueBenchmark(context)::measureMemory;
            case LEAD -> new LeaderFailoverBenchmark(context)::measureCrashes;
            case STALL -> new LeaderFailoverBenchmark(context)::measureStalls;
            case LEASES -> new EqualLeasesBenchmark(context)::measure;
            case THROTTLED -> new BusyServiceBenchmark(context)::measureThrottled;
            case STARVED -> new BusyServiceBenchmark(context)::measureUnlimited;
            case QUOTA -> new LongLeaseBenchmark(context)::measure;
            case SERVICES -> new ServiceMonitoringBenchmark(context)::measure;
            case CHECKS -> new ClusterCheckBenchmark(context)::measure;
            case BUSY -> new CpuContentionBenchmark(context)::measure;
            case LARGE -> new LargeClusterBenchmark(context)::measure;
            case SIMULATED -> new SimulatedClusterBenchmark(context)::measure;
            case JMH -> new JmhRunner(context)::measure;
            case BEANS -> new MBeanReadBenchmark(context)::measure;
            case SNMP -> new SnmpBenchmark(context)::measure;
            case HTTP -> new HttpBenchmark(context)::measure;
        };
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.deleteIfExists(path);
            }
        }
    }
}
