package io.arewealive.benchmarks.startup;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.DataSeeder;
import io.arewealive.benchmarks.cluster.EtcdCluster;
import io.arewealive.benchmarks.cluster.JoinTime;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Predicate;

/**
 * Measures the time from the start of a server with an empty data directory until it has all data of its cluster: 100,000 retained table
 * changes, 100,000 keys, or none.
 */
public final class JoinBenchmark {

    private static final int ENTRIES = 100_000;

    /** More frequent requests would take much of the CPU time from the copy. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(25);

    private final BenchmarkContext context;

    public JoinBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                cluster.start("--first");
                measure(cluster, profile, MeasurementNames.JOIN_EMPTY, server -> true);
            }
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                DataSeeder.writeChanges(context, cluster.first(), profile, ENTRIES);
                cluster.start();
                measure(cluster, profile, MeasurementNames.JOIN_CHANGES, JoinBenchmark::hasChanges);
            }
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                DataSeeder.writeKeys(context, cluster.first(), profile, ENTRIES);
                cluster.start();
                measure(cluster, profile, MeasurementNames.JOIN_KEYS, JoinBenchmark::hasKeys);
            }
        }
        context.measurePeer("etcd", () -> {
            measureEtcd(MeasurementNames.JOIN_EMPTY, 0);
            measureEtcd(MeasurementNames.JOIN_KEYS, ENTRIES);
        });
    }

    private static boolean hasChanges(AwaServerProcess server) {
        return server.remote().status().version() > ENTRIES;
    }

    private static boolean hasKeys(AwaServerProcess server) {
        return server.remote().keyValue().stats().keys() >= ENTRIES; // AWA stores some of its own
    }

    private static void add(Rounds rounds, String name, JoinTime time) {
        rounds.add(name, "ms", time.totalMillis());
        rounds.add(name + MeasurementNames.SINCE_ADMISSION, "ms", time.copyMillis());
    }

    private void measure(AwaCluster cluster, String profile, String name, Predicate<AwaServerProcess> hasAll)
            throws IOException, InterruptedException {
        var rounds = new Rounds();
        for (int i = 0; i < context.rounds(); i++) {
            String serverName = "more-" + i;
            try (var joining =
                    AwaServerProcess.onLoopback(context, context.createDirectory("awa"), serverName, profile)) {
                CpuMonitor.awaitIdle();
                Instant started = Instant.now();
                long begin = System.nanoTime();
                joining.start("--join", cluster.first().address());
                double millis = Wait.millis(begin, awaitCurrent(joining, cluster.first(), hasAll));
                joining.log().update();
                Duration untilAdmission =
                        Duration.between(started, joining.log().joined().orElseThrow());
                add(rounds, name, new JoinTime(millis, millis - untilAdmission.toNanos() / 1e6));
                joining.stop();
            }
            var nodes = cluster.first().remote().nodes();
            nodes.delete(nodes.find(serverName).orElseThrow().id(), true);
            cluster.awaitHealthy();
        }
        rounds.report(context.report(), profile);
    }

    private static long awaitCurrent(
            AwaServerProcess joining, AwaServerProcess reference, Predicate<AwaServerProcess> hasAll)
            throws IOException {
        joining.connect();
        long end = Wait.until(joining.name() + " with all data", POLL_INTERVAL, () -> {
            ClusterStatus status = joining.remote().status();
            return status.synced()
                    && status.quorum()
                    && AwaCluster.hasState(joining.name(), NodeState.ONLINE).test(status)
                    && hasAll.test(joining);
        });
        ClusterStatus expected = reference.remote().status();
        ClusterStatus actual = joining.remote().status();
        if (expected.version() == actual.version() && !expected.hash().equals(actual.hash())) {
            throw new IllegalStateException(joining.name() + " has a different table from " + reference.name());
        }
        return end;
    }

    private void measureEtcd(String name, int keys) throws IOException, InterruptedException {
        var rounds = new Rounds();
        try (var etcd = new EtcdCluster(context, EtcdCluster.Timing.DEFAULT)) {
            if (context.options().tls()) {
                etcd.usePeerTls();
            }
            etcd.startAll();
            etcd.writeKeys(keys);
            for (int i = 0; i < context.rounds(); i++) {
                CpuMonitor.awaitIdle();
                add(rounds, name, etcd.measureJoin(i));
            }
        }
        rounds.reportPeer(context.report(), "etcd");
    }
}
