package io.arewealive.benchmarks.coordination;

import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.cluster.ZooKeeperCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.WarmUp;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Measures the handovers of one lock for which eight threads in three processes wait. Each client of Curator uses another server. */
public final class ContendedLockBenchmark {
    private static final List<Integer> THREADS = List.of(3, 3, 2);
    private static final Duration ROUND = Duration.ofSeconds(2);

    private final BenchmarkContext context;

    public ContendedLockBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException {
        for (String profile : context.profiles()) {
            context.attempt(MeasurementNames.LOCK_HANDOVERS, () -> {
                try (var cluster = new ServiceCluster(context)) {
                    cluster.startListed(profile);
                    measureRounds(cluster).report(context.report(), profile);
                }
            });
        }
        context.measurePeer("Curator", () -> {
            try (var servers = new ZooKeeperCluster(context, ZooKeeperCluster.Timing.DEFAULT);
                    var clients = new ServiceCluster(context)) {
                servers.startAll();
                servers.awaitAddress("leader");
                clients.startPeer("CuratorLocks", servers.addresses()::get);
                measureRounds(clients).reportPeer(context.report(), "Curator");
            }
        });
    }

    private Rounds measureRounds(ServiceCluster cluster) throws IOException, InterruptedException {
        WarmUp.run(time -> rate(cluster, time));
        var rounds = new Rounds();
        for (int round = 0; round < context.rounds(); round++) {
            rounds.add(MeasurementNames.LOCK_HANDOVERS, "a second", rate(cluster, ROUND));
        }
        return rounds;
    }

    private static double rate(ServiceCluster cluster, Duration time) throws IOException {
        return cluster.executeOnEach(index -> "contend " + THREADS.get(index) + " " + time).stream()
                .mapToDouble(Double::parseDouble)
                .sum();
    }
}
