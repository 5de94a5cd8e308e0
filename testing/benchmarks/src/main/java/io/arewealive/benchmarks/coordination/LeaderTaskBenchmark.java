package io.arewealive.benchmarks.coordination;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.CpuUsage;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures three services that each register the same 1,000 leader tasks, which sleep. Each round has new JVMs. Threads and CPU time have a value for each node. */
public final class LeaderTaskBenchmark {

    private static final int TASKS = 1_000;
    private static final Duration SETTLE = Duration.ofSeconds(15);

    private final BenchmarkContext context;

    public LeaderTaskBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            List<Double> times = new ArrayList<>();
            for (int round = 0; round < context.rounds(); round++) {
                try (var cluster = new ServiceCluster(context)) {
                    cluster.startListed(profile);
                    times.add(measureStart(cluster));
                    if (round == 0) {
                        measureRest(cluster, profile);
                    }
                }
            }
            context.report().addResult(MeasurementNames.TASKS_RUNNING, "ms", profile, times);
        }
    }

    private static double measureStart(ServiceCluster cluster) throws IOException, InterruptedException {
        CpuMonitor.awaitIdle();
        long begin = System.nanoTime();
        cluster.executeOnAll("lead " + TASKS);
        long end = Wait.until(TASKS + " running tasks", Duration.ofMillis(50), () -> running(cluster) == TASKS);
        return Wait.millis(begin, end);
    }

    private void measureRest(ServiceCluster cluster, String profile) throws IOException, InterruptedException {
        Thread.sleep(SETTLE.toMillis());
        var cpu = new CpuUsage(cluster.pids());
        Thread.sleep(context.options().idle().toMillis());
        context.report().addResult(MeasurementNames.TASKS_CPU, "s", profile, cpu.secondsPerMinute());
        List<Double> threads =
                cluster.executeOnAll("threads").stream().map(Double::valueOf).toList();
        context.report().addResult(MeasurementNames.TASKS_THREADS, "threads", profile, threads);
        int running = running(cluster);
        if (running != TASKS) {
            throw new IllegalStateException(running + " tasks ran at the end, not " + TASKS);
        }
    }

    private static int running(ServiceCluster cluster) throws IOException {
        return cluster.executeOnAll("running").stream()
                .mapToInt(Integer::parseInt)
                .sum();
    }
}
