package io.arewealive.benchmarks.monitoring;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.event.EventStream;
import io.arewealive.jmx.RemoteAwa;
import io.arewealive.status.NodeState;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.net.URL;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Measures whether requests to the HTTP port delay the messages of a server, and the CPU time of a scrape. */
public final class HttpBenchmark {

    private static final Duration PHASE = Duration.ofSeconds(20);
    private static final int REQUESTS_PER_SECOND = 1_000;
    private static final int NODES = 300;
    private static final int SCRAPES = 200;

    private final BenchmarkContext context;

    public HttpBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws Exception {
        for (String profile : context.profiles()) {
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                int port = LoopbackPorts.free();
                cluster.first().setEnvironment("AWA_HTTP_PORT", Integer.toString(port));
                cluster.start("--first");
                measureDelay(cluster, url(port, "/ready"), profile);
                for (int i = cluster.servers().size(); i < NODES; i++) {
                    cluster.first().remote().nodes().add("node-" + i, "127.1.0.1", 7800);
                }
                measureScrapes(cluster.first(), url(port, "/metrics"), profile);
            }
        }
    }

    /** A ping is answered by the same loop that sends the heartbeats. */
    private void measureDelay(AwaCluster cluster, URL ready, String profile) throws Exception {
        RemoteAwa observer = cluster.servers().get(1).remote();
        String loaded = cluster.first().name();
        roundTrips(observer, loaded); // warm-up
        context.report()
                .addResult("round trip to a server without HTTP requests", "ms", profile, roundTrips(observer, loaded));

        long lastEvent = observer.events().last(EventStream.LOCAL);
        Future<Double> rate = sendRequests(ready);
        context.report()
                .addResult(
                        "round trip to a server during requests to /ready",
                        "ms",
                        profile,
                        roundTrips(observer, loaded));
        context.report().addResult("requests to /ready", "1/s", profile, List.of(rate.get()));
        long suspicions = observer.events().since(EventStream.LOCAL, lastEvent, 10_000).stream()
                .filter(AwaCluster.reports(loaded, NodeState.SUSPECT))
                .count();
        context.report()
                .addResult("suspicions during requests to /ready", "events", profile, List.of((double) suspicions));
    }

    private static List<Double> roundTrips(RemoteAwa observer, String target) throws InterruptedException {
        List<Double> millis = new ArrayList<>();
        long end = System.nanoTime() + PHASE.toNanos();
        while (System.nanoTime() - end < 0) {
            observer.refreshStatus(Duration.ofSeconds(1)).nodes().stream()
                    .filter(node -> node.name().equals(target))
                    .forEach(node -> node.latencyMillis().ifPresent(millis::add));
            Thread.sleep(100);
        }
        return millis;
    }

    /** Returns the rate that was achieved. */
    private static Future<Double> sendRequests(URL url) {
        var load = new FutureTask<>(() -> {
            long start = System.nanoTime();
            long count = PHASE.toSeconds() * REQUESTS_PER_SECOND;
            for (long i = 0; i < count; i++) {
                LockSupport.parkNanos(start + TimeUnit.SECONDS.toNanos(i) / REQUESTS_PER_SECOND - System.nanoTime());
                get(url);
            }
            return count * 1e9 / (System.nanoTime() - start);
        });
        new Thread(load, "http-load").start();
        return load;
    }

    /** The CPU time is that of the whole server, which also keeps calling the absent nodes. */
    private void measureScrapes(AwaServerProcess server, URL metrics, String profile) throws IOException {
        List<Double> millis = new ArrayList<>();
        for (int round = 0; round < context.rounds(); round++) {
            double before = server.cpuSeconds();
            for (int i = 0; i < SCRAPES; i++) {
                get(metrics);
            }
            millis.add((server.cpuSeconds() - before) * 1_000 / SCRAPES);
        }
        context.report().addResult("CPU time of a scrape, 300 nodes in the table", "ms", profile, millis);
    }

    private static URL url(int port, String path) throws IOException {
        return URI.create("http://127.0.0.1:" + port + path).toURL();
    }

    private static void get(URL url) throws IOException {
        try (InputStream body = url.openStream()) {
            body.transferTo(OutputStream.nullOutputStream());
        }
    }
}
