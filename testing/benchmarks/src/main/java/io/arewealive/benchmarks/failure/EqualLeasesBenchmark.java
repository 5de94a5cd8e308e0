package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCandidateLauncher;
import io.arewealive.benchmarks.cluster.EtcdCluster;
import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.cluster.LeaderCandidates;
import io.arewealive.benchmarks.cluster.ZooKeeperCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuLimit;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures takeovers when AWA, etcd and ZooKeeper have the same lease, and counts those that occur without a failure while all three services are
 * throttled. The servers of the peers are tuned, and are neither killed nor throttled.
 */
public final class EqualLeasesBenchmark {
    private static final Duration THROTTLED = Duration.ofSeconds(20);
    private static final String BUSY_THREADS = "16";

    private final BenchmarkContext context;

    public EqualLeasesBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException {
        if (!CpuLimit.isAvailable()) {
            context.report().addSkipped("false takeovers, which need root and cgroup v1");
        }
        for (int seconds : List.of(1, 2)) {
            String prefix = MeasurementNames.LEASE + seconds + " s: ";
            context.attempt(
                    prefix + "AWA",
                    () -> measure(prefix, AwaCandidateLauncher.withLease(context, seconds))
                            .report(context.report(), "default"));
            context.measurePeer("etcd", () -> {
                try (var etcd = new EtcdCluster(context, EtcdCluster.Timing.TUNED)) {
                    etcd.startAll();
                    measure(prefix, etcd.candidates(seconds)).reportPeer(context.report(), "etcd");
                }
            });
            context.measurePeer("ZooKeeper", () -> {
                try (var servers = new ZooKeeperCluster(context, ZooKeeperCluster.Timing.TUNED)) {
                    servers.startAll();
                    measure(prefix, i -> servers.start(i, seconds * 1_000)).reportPeer(context.report(), "ZooKeeper");
                }
            });
        }
    }

    private Rounds measure(String prefix, LeaderCandidates.Launcher launcher) throws IOException, InterruptedException {
        var rounds = new Rounds();
        try (var candidates = new LeaderCandidates(launcher)) {
            candidates.startAll();
            for (int round = 0; round < context.rounds(); round++) {
                rounds.add(
                        prefix + MeasurementNames.SERVICE_HANG_FAILOVER,
                        "ms",
                        candidates.takeoverMillis(process -> process.signal("STOP")));
                rounds.add(
                        prefix + MeasurementNames.CONTAINER_CRASH_FAILOVER,
                        "ms",
                        candidates.takeoverMillis(RecordedProcess::killWithDescendants));
            }
            if (CpuLimit.isAvailable()) {
                CpuMonitor.awaitIdle();
                long begin = System.nanoTime();
                throttle(candidates, 0);
                rounds.add(prefix + MeasurementNames.FALSE_TAKEOVERS, "times", candidates.takeoversSince(begin));
                rounds.add(prefix + MeasurementNames.THROTTLED_PAUSE, "ms", candidates.longestPauseMillis(begin));
            }
        }
        return rounds;
    }

    /** Lets each candidate from this one on share a limit with busy threads, and waits. */
    private void throttle(LeaderCandidates candidates, int i) throws IOException, InterruptedException {
        if (i == LeaderCandidates.SIZE) {
            Thread.sleep(THROTTLED.toMillis());
            return;
        }
        try (var limit = new CpuLimit(context.options().cpuLimit())) {
            List<String> command = new ArrayList<>(limit.commandPrefix());
            command.addAll(JavaPeerCluster.javaCommand(
                    System.getProperty("java.class.path"), CpuLoadGenerator.class.getName()));
            command.add(BUSY_THREADS);
            try (var load = RecordedProcess.start("load", context.createDirectory("load"), command)) {
                load.await("READY", load.startNanos(), "READY"::equals);
                limit.add(candidates.process(i).pid());
                throttle(candidates, i + 1);
            }
        }
    }
}
