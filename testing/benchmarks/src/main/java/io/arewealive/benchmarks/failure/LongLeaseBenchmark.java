package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCandidateLauncher;
import io.arewealive.benchmarks.cluster.CommandProcess;
import io.arewealive.benchmarks.cluster.LeaderCandidates;
import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.cluster.WatchedTask.Episode;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuLimit;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Measures up to which CPU limit an instance needs the long lease, and what that lease costs in a takeover. */
public final class LongLeaseBenchmark {

    private static final int ONE_CORE = 1_000;
    private static final List<Integer> MILLICORES = List.of(1_500, 1_000, 750, 500, 250);
    private static final Duration EPISODE = Duration.ofSeconds(15);
    private static final Duration REST = Duration.ofSeconds(3);
    private static final int BUSY_THREADS = 16;

    private final BenchmarkContext context;

    public LongLeaseBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException {
        if (!CpuLimit.isAvailable()) {
            context.report().addSkipped("the long lease, which needs root and cgroup v1");
            return;
        }
        context.attempt("the short lease under CPU limits", this::measureLosses);
        context.attempt("takeovers with the long lease", this::measureTakeovers);
    }

    /** Only the instance with the task is limited, so that two cores suffice. */
    private void measureLosses() throws IOException, InterruptedException {
        var rounds = new Rounds();
        try (var cluster = new ServiceCluster(context)) {
            cluster.startListed("default");
            CommandProcess follower = cluster.follower();
            follower.execute("set awa.lease 2s");
            follower.execute("watch");
            for (int millicores : MILLICORES) {
                CpuMonitor.awaitIdle();
                try (var limit = new CpuLimit(millicores)) {
                    limit.add(follower.pid());
                    rounds.add(MeasurementNames.SHORT_LEASE_LOSSES + millicores + "m", "times", losses(follower));
                }
            }
        }
        rounds.report(context.report(), "default");
    }

    private int losses(CommandProcess instance) throws IOException, InterruptedException {
        instance.execute("spin 0 PT0S");
        int count = 0;
        for (int round = 0; round < context.rounds(); round++) {
            count += Episode.parse(instance.execute("spin " + BUSY_THREADS + " " + EPISODE))
                    .interruptions();
            Thread.sleep(REST.toMillis());
        }
        return count;
    }

    private void measureTakeovers() throws IOException, InterruptedException {
        var rounds = new Rounds();
        try (var first = new CpuLimit(ONE_CORE);
                var second = new CpuLimit(ONE_CORE);
                var third = new CpuLimit(ONE_CORE);
                var candidates =
                        new LeaderCandidates(AwaCandidateLauncher.limited(context, List.of(first, second, third)))) {
            candidates.startAll();
            for (int round = 0; round < context.rounds(); round++) {
                rounds.add(
                        MeasurementNames.LONG_LEASE + MeasurementNames.SERVICE_HANG_FAILOVER,
                        "ms",
                        candidates.takeoverMillis(process -> process.signal("STOP")));
                rounds.add(
                        MeasurementNames.LONG_LEASE + MeasurementNames.SERVICE_CRASH_FAILOVER,
                        "ms",
                        candidates.takeoverMillis(RecordedProcess::kill));
            }
        }
        rounds.report(context.report(), "default");
    }
}
