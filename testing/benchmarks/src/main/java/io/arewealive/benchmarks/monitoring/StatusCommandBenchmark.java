package io.arewealive.benchmarks.monitoring;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures the wall time of {@code awa status}. */
public final class StatusCommandBenchmark {

    private final BenchmarkContext context;

    public StatusCommandBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            List<Double> times = new ArrayList<>();
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                cluster.start("--first");
                for (int i = 0; i < context.rounds(); i++) {
                    times.add(cluster.first().measureCommand("status"));
                }
            }
            context.report().addResult(MeasurementNames.STATUS, "ms", profile, times);
        }
    }
}
