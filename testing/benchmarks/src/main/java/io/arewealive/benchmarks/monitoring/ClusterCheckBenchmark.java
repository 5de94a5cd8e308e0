package io.arewealive.benchmarks.monitoring;

import io.arewealive.Awa;
import io.arewealive.benchmarks.cluster.SerfCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.check.CheckRun;
import io.arewealive.check.CheckTerms;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the time from the start of a check until the last of many nodes has returned its result. If Serf is installed, a query of as
 * many Serf agents is measured as well.
 */
public final class ClusterCheckBenchmark {

    private static final List<Integer> SIZES = List.of(30, 100);
    private static final int ROUNDS = 50;
    private static final int WARM_UP_ROUNDS = 10;
    private static final int QUERIES = 10;
    private static final int START_BATCH_SIZE = 10;
    /** Larger clusters on one machine cannot keep up with the heartbeat interval of the default profile. */
    private static final int MAX_DEFAULT_PROFILE_SIZE = 30;

    private static final String CHECK = "{\"hosts\":{\"type\":\"file_exists\",\"path\":\"/etc/hosts\"}}";

    private final BenchmarkContext context;

    public ClusterCheckBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (int size : SIZES) {
            measureAwa(size);
            if (Files.isExecutable(SerfCluster.PROGRAM)) {
                context.measurePeer("Serf", () -> measureSerf(size));
            }
        }
    }

    private void measureAwa(int size) throws IOException, InterruptedException {
        List<Awa> nodes = new ArrayList<>();
        try {
            int first = LoopbackPorts.free();
            nodes.add(node(1, size, first, Optional.empty()));
            Wait.until(
                    "the first node", Duration.ofMillis(50), () -> nodes.get(0).awaitJoined(Duration.ofMillis(1)));
            for (int i = 2; i <= size; i++) {
                nodes.add(node(i, size, LoopbackPorts.free(), Optional.of(first)));
                if (i % START_BATCH_SIZE == 0) {
                    int expected = i;
                    Wait.until(expected + " nodes", Duration.ofMillis(200), () -> seesAll(nodes.get(0), expected));
                }
            }
            Wait.until(
                    size + " nodes",
                    Duration.ofMillis(200),
                    () -> nodes.stream().allMatch(each -> seesAll(each, size)));
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < ROUNDS + WARM_UP_ROUNDS; i++) {
                double time = check(nodes.get(0), size);
                if (i >= WARM_UP_ROUNDS) {
                    times.add(time);
                }
                Thread.sleep(100);
            }
            context.report().addResult(size + MeasurementNames.CLUSTER_CHECK, "ms", "default", times);
        } finally {
            nodes.parallelStream().forEach(Awa::close);
        }
    }

    private static boolean seesAll(Awa node, int size) {
        return node.requests().online().size() == size;
    }

    private Awa node(int number, int size, int port, Optional<Integer> join) throws IOException {
        var builder = Awa.builder()
                .cluster("checks")
                .name("n" + number)
                .set("awa.node.port", Integer.toString(port))
                .set("awa.store", "none")
                .set("awa.data", context.createDirectory("checks-n" + number).toString())
                .set("awa.jmx.enabled", "false")
                .set("awa.master", "false");
        if (size > MAX_DEFAULT_PROFILE_SIZE) {
            builder.set("awa.profile", "wan").set("awa.liveness.beat", "5s").set("awa.liveness.suspect", "30s");
        }
        return join.map(first -> builder.join("127.0.0.1:" + first))
                .orElseGet(builder::first)
                .start();
    }

    private static double check(Awa node, int size) throws InterruptedException {
        long begin = System.nanoTime();
        CheckRun run = node.checks().begin(CHECK, CheckTerms.ALL);
        while (!run.isComplete()) {
            run = node.checks().follow(run.id(), run.results().size(), Duration.ofSeconds(10));
        }
        long end = System.nanoTime();
        if (run.results().stream().filter(result -> result.isHealthy()).count() != size) {
            throw new IllegalStateException("not all checks passed: " + run);
        }
        return Wait.millis(begin, end);
    }

    private void measureSerf(int size) throws IOException, InterruptedException {
        Path directory = context.createDirectory("serf-" + size);
        try (var serf = new SerfCluster(directory)) {
            serf.start(size, "-event-handler=query:hosts=test -e /etc/hosts && echo ok");
            Thread.sleep(Duration.ofSeconds(5).toMillis());
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < QUERIES; i++) {
                RecordedProcess query = RecordedProcess.start(
                        "serf-query",
                        directory.resolve("query" + i),
                        List.of(SerfCluster.PROGRAM.toString(), "query", serf.rpcOption(), "-timeout=15s", "hosts"));
                long[] lastNanos = {query.startNanos()};
                int[] responses = {0};
                query.await("the responses of all agents", query.startNanos(), line -> {
                    responses[0] += line.startsWith("Response from") ? 1 : 0;
                    return responses[0] == size || line.startsWith("Total Responses");
                });
                lastNanos[0] = System.nanoTime();
                if (responses[0] == size) {
                    times.add(Wait.millis(query.startNanos(), lastNanos[0]));
                }
                query.close();
            }
            context.report().addResult(size + MeasurementNames.SERF_QUERY, "ms", "shipped", times);
        }
    }
}
