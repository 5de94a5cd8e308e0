package io.arewealive.samples.benchmarks;

import io.arewealive.samples.benchmarks.coordination.ContendedLockBenchmark;
import io.arewealive.samples.benchmarks.coordination.JobBenchmark;
import io.arewealive.samples.benchmarks.coordination.LeaderTaskBenchmark;
import io.arewealive.samples.benchmarks.coordination.LockBenchmark;
import io.arewealive.samples.benchmarks.failure.BusyServiceBenchmark;
import io.arewealive.samples.benchmarks.failure.CpuContentionBenchmark;
import io.arewealive.samples.benchmarks.failure.EqualLeasesBenchmark;
import io.arewealive.samples.benchmarks.failure.FailureDetectionBenchmark;
import io.arewealive.samples.benchmarks.failure.LeaderFailoverBenchmark;
import io.arewealive.samples.benchmarks.failure.LongLeaseBenchmark;
import io.arewealive.samples.benchmarks.failure.NetworkPartitionBenchmark;
import io.arewealive.samples.benchmarks.failure.ProcessPauseBenchmark;
import io.arewealive.samples.benchmarks.footprint.IdleFootprintBenchmark;
import io.arewealive.samples.benchmarks.footprint.LargeClusterBenchmark;
import io.arewealive.samples.benchmarks.footprint.SimulatedClusterBenchmark;
import io.arewealive.samples.benchmarks.harness.BenchmarkContext;
import io.arewealive.samples.benchmarks.harness.BenchmarkKeys;
import io.arewealive.samples.benchmarks.micro.JmhRunner;
import io.arewealive.samples.benchmarks.monitoring.ClusterCheckBenchmark;
import io.arewealive.samples.benchmarks.monitoring.HttpBenchmark;
import io.arewealive.samples.benchmarks.monitoring.MBeanReadBenchmark;
import io.arewealive.samples.benchmarks.monitoring.ServiceMonitoringBenchmark;
import io.arewealive.samples.benchmarks.monitoring.SnmpBenchmark;
import io.arewealive.samples.benchmarks.monitoring.StatusCommandBenchmark;
import io.arewealive.samples.benchmarks.options.BenchmarkOptions;
import io.arewealive.samples.benchmarks.options.BenchmarkType;
import io.arewealive.samples.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.samples.benchmarks.report.BenchmarkReport;
import io.arewealive.samples.benchmarks.startup.JoinBenchmark;
import io.arewealive.samples.benchmarks.startup.SpringStartBenchmark;
import io.arewealive.samples.benchmarks.startup.StartupBenchmark;
import io.arewealive.samples.benchmarks.store.DatabaseBenchmark;
import io.arewealive.samples.benchmarks.store.KeyValueBenchmark;
import io.arewealive.samples.benchmarks.store.NodeTableUpdateBenchmark;
import io.arewealive.samples.benchmarks.store.WalBenchmark;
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
 * <p>Arguments: the launcher's start script, the directory with the peers' jars, then options; {@code samples/benchmarks/usage.txt} lists them.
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
            case KV -> new KeyValueBenchmark(context)::measure;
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
