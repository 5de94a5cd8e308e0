package io.arewealive.samples.benchmarks.startup;

import io.arewealive.samples.benchmarks.cluster.AwaCluster;
import io.arewealive.samples.benchmarks.cluster.AwaServerProcess;
import io.arewealive.samples.benchmarks.cluster.DataSeeder;
import io.arewealive.samples.benchmarks.cluster.EtcdCluster;
import io.arewealive.samples.benchmarks.harness.BenchmarkContext;
import io.arewealive.samples.benchmarks.harness.CpuMonitor;
import io.arewealive.samples.benchmarks.harness.Wait;
import io.arewealive.samples.benchmarks.report.BenchmarkResult;
import io.arewealive.samples.benchmarks.report.MeasurementNames;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
            double emptyMillis = measureEmpty(profile);
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                DataSeeder.writeChanges(context, cluster.first(), profile, ENTRIES);
                cluster.start();
                measure(
                        cluster,
                        profile,
                        MeasurementNames.JOIN_CHANGES,
                        MeasurementNames.JOIN_CHANGES_WITHOUT_JVM,
                        emptyMillis,
                        JoinBenchmark::hasChanges);
            }
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                DataSeeder.writeKeys(context, cluster.first(), profile, ENTRIES);
                cluster.start();
                measure(
                        cluster,
                        profile,
                        MeasurementNames.JOIN_KEYS,
                        MeasurementNames.JOIN_KEYS_WITHOUT_JVM,
                        emptyMillis,
                        JoinBenchmark::hasKeys);
            }
        }
        context.measurePeer("etcd", this::measureEtcd);
    }

    private static boolean hasChanges(AwaServerProcess server) {
        return server.remote().status().version() > ENTRIES;
    }

    private static boolean hasKeys(AwaServerProcess server) {
        return server.remote().keyValue().stats().keys() >= ENTRIES; // AWA stores some of its own
    }

    /** Returns the median time of joining a cluster without data. */
    private double measureEmpty(String profile) throws IOException, InterruptedException {
        try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
            cluster.start("--first");
            List<Double> times = joinTimes(cluster, profile, server -> true);
            context.report().addResult(MeasurementNames.JOIN_EMPTY, "ms", profile, times);
            return BenchmarkResult.median(times);
        }
    }

    private void measure(
            AwaCluster cluster,
            String profile,
            String name,
            String nameWithoutJvm,
            double emptyMillis,
            Predicate<AwaServerProcess> hasAll)
            throws IOException, InterruptedException {
        List<Double> times = joinTimes(cluster, profile, hasAll);
        context.report().addResult(name, "ms", profile, times);
        context.report()
                .addResult(
                        nameWithoutJvm,
                        "ms",
                        profile,
                        subtract(times, cluster.first().measureJvmStart()));
        context.report().addResult(name + MeasurementNames.BEYOND_EMPTY, "ms", profile, subtract(times, emptyMillis));
    }

    private static List<Double> subtract(List<Double> times, double millis) {
        return times.stream().map(time -> time - millis).toList();
    }

    private List<Double> joinTimes(AwaCluster cluster, String profile, Predicate<AwaServerProcess> hasAll)
            throws IOException, InterruptedException {
        List<Double> joinTimes = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            String serverName = "more-" + i;
            try (var joining =
                    AwaServerProcess.onLoopback(context, context.createDirectory("awa"), serverName, profile)) {
                CpuMonitor.awaitIdle();
                long begin = System.nanoTime();
                joining.start("--join", cluster.first().address());
                joinTimes.add(Wait.millis(begin, awaitCurrent(joining, cluster.first(), hasAll)));
                joining.stop();
            }
            var nodes = cluster.first().remote().nodes();
            nodes.delete(nodes.find(serverName).orElseThrow().id(), true);
            cluster.awaitHealthy();
        }
        return joinTimes;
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

    private void measureEtcd() throws IOException, InterruptedException {
        List<Double> empty = etcdJoinTimes(0);
        List<Double> full = etcdJoinTimes(ENTRIES);
        reportEtcd(empty, MeasurementNames.JOIN_EMPTY);
        reportEtcd(
                full,
                MeasurementNames.JOIN_CHANGES,
                MeasurementNames.JOIN_CHANGES_WITHOUT_JVM,
                MeasurementNames.JOIN_KEYS,
                MeasurementNames.JOIN_KEYS_WITHOUT_JVM);
        reportEtcd(
                subtract(full, BenchmarkResult.median(empty)),
                MeasurementNames.JOIN_CHANGES + MeasurementNames.BEYOND_EMPTY,
                MeasurementNames.JOIN_KEYS + MeasurementNames.BEYOND_EMPTY);
    }

    private List<Double> etcdJoinTimes(int keys) throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        try (var etcd = new EtcdCluster(context, EtcdCluster.Timing.DEFAULT)) {
            etcd.startAll();
            etcd.writeKeys(keys);
            for (int i = 0; i < context.rounds(); i++) {
                CpuMonitor.awaitIdle();
                times.add(etcd.measureJoin(i));
            }
        }
        return times;
    }

    private void reportEtcd(List<Double> times, String... names) {
        for (String name : names) {
            context.report().addPeerResult(name, "ms", EtcdCluster.Timing.DEFAULT.label(), times);
        }
    }
}
