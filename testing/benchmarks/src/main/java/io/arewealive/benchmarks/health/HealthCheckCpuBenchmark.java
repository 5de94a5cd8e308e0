package io.arewealive.benchmarks.health;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.ThreadCpuUsage;
import io.arewealive.benchmarks.report.BenchmarkReport;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.List;

/** Measures the CPU time of AWA's threads in two idle clusters at once: with five trivial checks per node, and with none. */
public final class HealthCheckCpuBenchmark {

    private static final String PROFILE = "default";

    private final BenchmarkContext context;

    public HealthCheckCpuBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        try (var withoutChecks = new ServiceCluster(context);
                var withChecks = new ServiceCluster(context)) {
            withoutChecks.startListed(PROFILE);
            withChecks.startListed(PROFILE);
            withChecks.executeOnAll("checks 5");
            Thread.sleep(context.options().settle().toMillis());
            var without = new ThreadCpuUsage(withoutChecks.pids());
            var with = new ThreadCpuUsage(withChecks.pids());
            for (long second = 0; second < context.options().idle().toSeconds(); second++) {
                Thread.sleep(1_000);
                without.sample();
                with.sample();
            }
            String name = MeasurementNames.HEALTH_CHECK_CPU;
            BenchmarkReport report = context.report();
            report.addPeerResult(name, "ms", MeasurementNames.WITHOUT_CHECKS, List.of(without.millisPerMinute()));
            report.addResult(name, "ms", PROFILE, List.of(with.millisPerMinute()));
        }
    }
}
