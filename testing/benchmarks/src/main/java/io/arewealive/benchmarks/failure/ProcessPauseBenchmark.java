package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.event.Event;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Stops a server for 300 ms and counts the servers, itself included, that then report any server as suspect or offline. */
public final class ProcessPauseBenchmark {

    private static final int PAUSE_MILLIS = 300;
    private static final int OBSERVATION_MILLIS = 1_000;

    private final BenchmarkContext context;

    public ProcessPauseBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                cluster.start("--first");
                measure(cluster, profile);
            }
        }
    }

    /** Runs twice as many trials as rounds: a trial is short, and false alarms are rare. */
    private void measure(AwaCluster cluster, String profile) throws IOException, InterruptedException {
        Predicate<Event> alarm = AwaCluster.reports(NodeState.SUSPECT).or(AwaCluster.reports(NodeState.OFFLINE));
        List<Double> reporterCounts = new ArrayList<>();
        for (int i = 0; i < context.rounds() * 2; i++) {
            AwaServerProcess victim = cluster.servers().get(i % 3);
            long begin = System.nanoTime();
            victim.signal("STOP");
            Thread.sleep(PAUSE_MILLIS);
            victim.signal("CONT");
            Thread.sleep(OBSERVATION_MILLIS
                    + i % 10 * 20); // leaves time for reports and avoids synchronization with heartbeats
            reporterCounts.add((double) cluster.servers().stream()
                    .filter(server ->
                            !server.eventRecorder().eventsSince(begin, alarm).isEmpty())
                    .count());
            cluster.awaitHealthy();
        }
        context.report().addResult(MeasurementNames.PAUSE_REPORTED, "servers", profile, reporterCounts);
    }
}
