package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.NetworkNamespaces;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Measures the time from the network isolation of a server until both others report it offline, and from its reconnection until all servers
 * report all as online. The link of the isolated server stays up.
 */
public final class NetworkPartitionBenchmark {

    private static final int PARTITION_MILLIS = 3_000;
    private static final String ALL_HEALTHY = "SHOWS synced quorum online db-1 db-2 db-3 offline  end";

    private final BenchmarkContext context;

    public NetworkPartitionBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        NetworkNamespaces network;
        try {
            network = new NetworkNamespaces(3);
        } catch (IOException | IllegalStateException e) {
            context.report()
                    .addSkipped(
                            "\"" + MeasurementNames.ISOLATION_DETECTED + "\" and \"" + MeasurementNames.PARTITION_HEALED
                                    + "\", which need root and network namespaces (" + e.getMessage() + ")");
            return;
        }
        try (network) {
            for (String profile : context.profiles()) {
                measure(network, profile);
            }
        }
    }

    private void measure(NetworkNamespaces network, String profile) throws IOException, InterruptedException {
        Path directory = context.createDirectory("awa");
        List<AwaServerProcess> servers = new ArrayList<>();
        List<RecordedProcess> watchers = new ArrayList<>();
        try {
            for (int i = 0; i < 3; i++) {
                AwaServerProcess server = AwaServerProcess.inNamespace(
                        network.commandPrefix(i),
                        context,
                        directory,
                        "db-" + (i + 1),
                        profile,
                        NetworkNamespaces.address(i));
                servers.add(server);
                if (i == 0) {
                    server.start("--first");
                } else {
                    server.start("--join", servers.get(0).address());
                }
                server.awaitServing();
                watchers.add(startWatcher(network, i, server));
            }
            for (RecordedProcess watcher : watchers) {
                watcher.await("the status of the server", watcher.startNanos(), line -> line.startsWith("SHOWS"));
            }
            measure(network, watchers, profile);
        } finally {
            watchers.forEach(RecordedProcess::close);
            servers.forEach(AwaServerProcess::close);
        }
    }

    private RecordedProcess startWatcher(NetworkNamespaces network, int i, AwaServerProcess server) throws IOException {
        List<String> command = new ArrayList<>(network.commandPrefix(i));
        command.addAll(List.of("java", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp"));
        command.add(System.getProperty("java.class.path"));
        command.addAll(List.of(StatusWatcher.class.getName(), server.data().toString()));
        return RecordedProcess.start("status-watcher-" + server.name(), server.directory(), command);
    }

    private void measure(NetworkNamespaces network, List<RecordedProcess> watchers, String profile)
            throws IOException, InterruptedException {
        List<Double> detectionTimes = new ArrayList<>();
        List<Double> recoveryTimes = new ArrayList<>();
        awaitAllHealthy(watchers);
        for (int i = 0; i < context.rounds(); i++) {
            int victim = i % 3;
            Thread.sleep(500 + ThreadLocalRandom.current().nextInt(500));
            long isolatedNanos = System.nanoTime();
            network.setConnected(victim, false);
            for (int other = 0; other < 3; other++) {
                if (other != victim) {
                    long detectedNanos = watchers.get(other)
                            .await(
                                    "db-" + (victim + 1) + " offline",
                                    isolatedNanos,
                                    line -> line.contains(" offline db-" + (victim + 1) + " end"));
                    detectionTimes.add(Wait.millis(isolatedNanos, detectedNanos));
                }
            }
            Thread.sleep(PARTITION_MILLIS + ThreadLocalRandom.current().nextInt(1_000));
            long reconnectedNanos = System.nanoTime();
            network.setConnected(victim, true);
            recoveryTimes.add(Wait.millis(reconnectedNanos, awaitAllHealthy(watchers)));
        }
        context.report().addResult(MeasurementNames.ISOLATION_DETECTED, "ms", profile, detectionTimes);
        context.report().addResult(MeasurementNames.PARTITION_HEALED, "ms", profile, recoveryTimes);
    }

    /** Waits until all servers report a healthy cluster. Returns the time. */
    private static long awaitAllHealthy(List<RecordedProcess> watchers) {
        return Wait.until(
                "a healthy cluster, reported by all servers",
                java.time.Duration.ofMillis(1),
                () -> watchers.stream()
                        .allMatch(watcher -> watcher.lastLine("SHOWS").equals(ALL_HEALTHY)));
    }
}
