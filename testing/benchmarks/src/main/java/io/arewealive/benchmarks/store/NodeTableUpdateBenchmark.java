package io.arewealive.benchmarks.store;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.event.EventType;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Measures the time from a JMX call that updates a row until every server has sent a notification of the new version and returns it. */
public final class NodeTableUpdateBenchmark {

    private static final int UPDATES = 100;
    private static final int WARM_UP = 300;

    private final BenchmarkContext context;

    public NodeTableUpdateBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            measure(profile, 3, MeasurementNames.UPDATE_ON_3_VOTERS);
            measure(profile, 8, MeasurementNames.UPDATE_ON_8_NODES);
        }
    }

    /** Sends the updates to the voters in turn. */
    private void measure(String profile, int size, String name) throws IOException, InterruptedException {
        List<Double> acknowledged = new ArrayList<>();
        List<Double> visible = new ArrayList<>();
        try (var cluster = AwaCluster.onLoopback(context, profile, size)) {
            cluster.start("--first");
            List<AwaServerProcess> writers = voters(cluster);
            var nodes = cluster.first().remote().nodes();
            nodes.add("row", "127.1.0.1", 1);
            NodeId row = nodes.find("row").orElseThrow().id();
            for (int i = 1; i <= WARM_UP + UPDATES; i++) {
                RemoteAwa writer = writers.get(i % writers.size()).remote();
                Thread.sleep(5 + i % 7); // separates the updates and avoids synchronization with heartbeats
                long begin = System.nanoTime();
                long version = writer.nodes()
                        .update(row, NodeEdit.none().withPort(i + 1))
                        .orElseThrow()
                        .number();
                long acknowledgedNanos = System.nanoTime();
                long end = visible(cluster.servers(), version, begin);
                if (i > WARM_UP) {
                    acknowledged.add(Wait.millis(begin, acknowledgedNanos));
                    visible.add(Wait.millis(begin, end));
                }
            }
        }
        if (name.equals(MeasurementNames.UPDATE_ON_3_VOTERS)) {
            context.report().addResult(MeasurementNames.UPDATE_ACKNOWLEDGED, "ms", profile, acknowledged);
        }
        context.report().addResult(name, "ms", profile, visible);
    }

    private static List<AwaServerProcess> voters(AwaCluster cluster) {
        List<String> voters = cluster.first().remote().status().voters();
        return cluster.servers().stream()
                .filter(server -> voters.contains(server.name()))
                .toList();
    }

    private static long visible(List<AwaServerProcess> servers, long version, long since) throws InterruptedException {
        String expected = Long.toString(version);
        long last = since;
        for (AwaServerProcess server : servers) {
            long visibleNanos = server.eventRecorder()
                    .await(
                            since,
                            event -> event.type() == EventType.TABLE_CHANGE
                                    && event.details()
                                            .getOrDefault("version", "")
                                            .equals(expected));
            if (server.remote().nodes().version()
                    < version) { // if the notification arrives before the table changes, the table counts
                visibleNanos = Wait.until(
                        server.name() + " returning the version that it reported",
                        Duration.ofMillis(1),
                        () -> server.remote().nodes().version() >= version);
            }
            last = Math.max(last, visibleNanos);
        }
        return last;
    }
}
