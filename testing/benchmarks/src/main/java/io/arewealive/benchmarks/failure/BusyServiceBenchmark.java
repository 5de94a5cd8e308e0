package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.cluster.WatchedTask.Episode;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuLimit;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntUnaryOperator;

/** Measures how a leader task of three instances with default settings fares while threads of the service use all CPU time. */
public final class BusyServiceBenchmark {
    private static final Duration EPISODE = Duration.ofSeconds(20);
    private static final Duration REST = Duration.ofSeconds(3);
    private static final int THROTTLED_THREADS = 16;
    private static final List<Integer> UNLIMITED_THREADS = List.of(3, 3, 2);

    private final BenchmarkContext context;

    public BusyServiceBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    /** Each instance has a CPU limit from its start. */
    public void measureThrottled() throws InterruptedException {
        if (!CpuLimit.isAvailable()) {
            context.report().addSkipped("throttled instances, which need root and cgroup v1");
            return;
        }
        context.attempt("throttled instances", () -> measureThrottled(MeasurementNames.THROTTLED, false));
        context.attempt(
                "throttled instances with a database",
                () -> measureThrottled(MeasurementNames.THROTTLED_WITH_DATABASE, true));
    }

    private void measureThrottled(String prefix, boolean hasDatabase) throws IOException, InterruptedException {
        int millicores = context.options().cpuLimit();
        try (var first = new CpuLimit(millicores);
                var second = new CpuLimit(millicores);
                var third = new CpuLimit(millicores);
                var cluster = new ServiceCluster(context)) {
            cluster.limitCpu(List.of(first, second, third));
            if (hasDatabase) {
                cluster.startWithDatabase("default");
            } else {
                cluster.startListed("default");
            }
            measure(prefix, cluster, index -> THROTTLED_THREADS, context.rounds(), REST);
        }
    }

    /** The instances have no limit, and eight busy threads in all. */
    public void measureUnlimited() throws IOException, InterruptedException {
        try (var cluster = new ServiceCluster(context)) {
            cluster.startWithDatabase("default");
            long episodes = context.options().busy().dividedBy(EPISODE);
            measure(MeasurementNames.UNLIMITED, cluster, UNLIMITED_THREADS::get, episodes, Duration.ZERO);
        }
    }

    private void measure(String prefix, ServiceCluster cluster, IntUnaryOperator threads, long count, Duration rest)
            throws IOException, InterruptedException {
        cluster.executeOnAll("watch");
        Thread.sleep(EPISODE.toMillis());
        cluster.executeOnAll("spin 0 PT0S");
        var rounds = new Rounds();
        int interruptions = 0;
        for (long round = 0; round < count; round++) {
            List<Episode> episodes =
                    cluster.executeOnEach(index -> "spin " + threads.applyAsInt(index) + " " + EPISODE).stream()
                            .map(Episode::parse)
                            .toList();
            interruptions += episodes.stream().mapToInt(Episode::interruptions).sum();
            addPauses(rounds, prefix, episodes);
            Thread.sleep(rest.toMillis());
        }
        rounds.add(prefix + MeasurementNames.LOST_LEASES, "times", interruptions);
        rounds.report(context.report(), "default");
    }

    /** Compares the task with the unrelated thread of the instance that has run it most. */
    private static void addPauses(Rounds rounds, String prefix, List<Episode> episodes) {
        Episode leader = episodes.stream()
                .reduce((one, other) -> one.task().size() < other.task().size() ? other : one)
                .orElseThrow();
        rounds.add(
                prefix + MeasurementNames.TASK_PAUSE,
                "ms",
                leader.longestPauseMillis(episodes.stream().flatMap(each -> each.task().stream())));
        rounds.add(
                prefix + MeasurementNames.UNRELATED_PAUSE,
                "ms",
                leader.longestPauseMillis(leader.unrelated().stream()));
    }
}
