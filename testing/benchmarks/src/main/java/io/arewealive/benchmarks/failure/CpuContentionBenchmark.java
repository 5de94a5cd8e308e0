package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.event.Event;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Measures false alarms and failure detection of servers while eight busy threads compete with them for the CPU. */
public final class CpuContentionBenchmark {

    private static final int THREADS = 8;
    private static final long INTERVAL_MILLIS = 30_000;

    private final BenchmarkContext context;

    public CpuContentionBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var cluster =
                    AwaCluster.onLoopback(context, profile, context.options().busyServers())) {
                cluster.start("--first");
                try (var loadGenerator = loadGenerator()) {
                    loadGenerator.await("READY", loadGenerator.startNanos(), "READY"::equals);
                    measureFalseAlarms(cluster, profile);
                    var failureDetection = new FailureDetectionBenchmark(context, true);
                    failureDetection.measureCrashes(cluster, profile, MeasurementNames.CONTENTION_PREFIX);
                    failureDetection.measureHangs(cluster, profile, MeasurementNames.CONTENTION_PREFIX);
                }
            }
        }
    }

    /** Counts, per interval of 30 seconds, how often a server reported a live server as offline or suspect. */
    private void measureFalseAlarms(AwaCluster cluster, String profile) throws InterruptedException {
        List<Double> offline = new ArrayList<>();
        List<Double> suspect = new ArrayList<>();
        long intervals = Math.max(1, context.options().busy().toMillis() / INTERVAL_MILLIS);
        for (long i = 0; i < intervals; i++) {
            long begin = System.nanoTime();
            Thread.sleep(INTERVAL_MILLIS);
            offline.add(countReports(cluster, AwaCluster.reports(NodeState.OFFLINE), begin));
            suspect.add(countReports(cluster, AwaCluster.reports(NodeState.SUSPECT), begin));
        }
        context.report().addResult(MeasurementNames.CONTENTION_FALSE_OFFLINE, "times in 30 s", profile, offline);
        context.report().addResult(MeasurementNames.CONTENTION_FALSE_SUSPECT, "times in 30 s", profile, suspect);
    }

    private static double countReports(AwaCluster cluster, Predicate<Event> filter, long since) {
        return cluster.servers().stream()
                .mapToLong(server ->
                        server.eventRecorder().eventsSince(since, filter).size())
                .sum();
    }

    private RecordedProcess loadGenerator() throws IOException {
        Path directory = context.createDirectory("cpu-load");
        return RecordedProcess.start(
                "cpu-load",
                directory,
                List.of(
                        "java",
                        "-cp",
                        System.getProperty("java.class.path"),
                        CpuLoadGenerator.class.getName(),
                        Integer.toString(THREADS)));
    }
}
