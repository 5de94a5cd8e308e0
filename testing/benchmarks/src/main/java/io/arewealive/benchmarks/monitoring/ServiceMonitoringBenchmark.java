package io.arewealive.benchmarks.monitoring;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.command.Outcome;
import io.arewealive.log.Log;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures one server that probes 1,000 services every second, some of which never respond: its CPU usage, the delay of the other probes,
 * and the log entries that it writes.
 */
public final class ServiceMonitoringBenchmark {

    private static final int SERVICES = 1_000;
    private static final int UNRESPONSIVE = 50;
    private static final int BACKLOG = 5_000;
    private static final int SETTLE_MILLIS = 20_000;
    private static final double INTERVAL_MILLIS = 1_000;

    private final BenchmarkContext context;
    /** The times of the probes, by service name. */
    private final Map<String, List<Long>> probeTimes = new ConcurrentHashMap<>();

    public ServiceMonitoringBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        InetAddress here = InetAddress.getLoopbackAddress();
        try (var responsive = new ServerSocket(0, BACKLOG, here);
                var unresponsive = new ServerSocket(0, BACKLOG, here)) {
            var responder = new Thread(() -> respond(responsive), "services");
            responder.setDaemon(true);
            responder.start();
            for (String profile : context.profiles()) {
                try (var cluster = AwaCluster.onLoopback(context, profile, 1)) {
                    AwaServerProcess server = cluster.first();
                    server.setEnvironment("AWA_MASTER", "false"); // the lease of a master would add log entries
                    Files.writeString(server.directory().resolve("awa.properties"), settings(responsive, unresponsive));
                    server.start("--first");
                    server.connect();
                    measure(server, profile);
                }
            }
        }
    }

    private static String settings(ServerSocket responsive, ServerSocket unresponsive) {
        var text = new StringBuilder("awa.heartbeat.interval=1s\n");
        for (int i = 0; i < SERVICES; i++) {
            int port = (i < UNRESPONSIVE ? unresponsive : responsive).getLocalPort();
            text.append(String.format(Locale.ROOT, """
                    awa.services.s%d.probe=tcp
                    awa.services.s%d.port=%d
                    awa.services.s%d.send=s%d
                    awa.services.s%d.expect=well
                    """, i, i, port, i, i, i));
        }
        return text.toString();
    }

    private void respond(ServerSocket listener) {
        while (!listener.isClosed()) {
            try (Socket client = listener.accept()) {
                var in = new BufferedReader(new InputStreamReader(client.getInputStream(), US_ASCII));
                String name = in.readLine();
                if (name != null) {
                    probeTimes
                            .computeIfAbsent(name, unused -> new ArrayList<>())
                            .add(System.nanoTime());
                    client.getOutputStream().write("well\r\n".getBytes(US_ASCII));
                }
            } catch (IOException e) {
                // the server has disconnected, or the benchmark has ended
            }
        }
    }

    private void measure(AwaServerProcess server, String profile) throws InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        long firstIndex = appendEntry(server);
        double before = server.cpuSeconds();
        long begin = System.nanoTime();
        probeTimes.clear();
        long millis = context.options().idle().toMillis();
        Thread.sleep(millis);
        List<List<Long>> probes = List.copyOf(probeTimes.values());
        double cores = (server.cpuSeconds() - before) / ((System.nanoTime() - begin) / 1e9);
        List<Double> delays =
                probes.stream().map(ServiceMonitoringBenchmark::maxDelay).toList();
        context.report().addResult(MeasurementNames.MONITORING_CPU, "cores", profile, List.of(cores));
        context.report().addResult(MeasurementNames.MONITORING_DELAY, "ms", profile, delays);
        context.report()
                .addResult(
                        MeasurementNames.MONITORING_LOG_ENTRIES,
                        "entries",
                        profile,
                        List.of(appendEntry(server) - firstIndex - 1.0));
        if (probes.size() != SERVICES - UNRESPONSIVE) {
            throw new IllegalStateException(probes.size() + " services were probed, not " + (SERVICES - UNRESPONSIVE));
        }
    }

    /** Returns by how many milliseconds the interval between two probes exceeded a second at most. */
    private static double maxDelay(List<Long> times) {
        double max = 0;
        for (int i = 1; i < times.size(); i++) {
            max = Math.max(max, Wait.millis(times.get(i - 1), times.get(i)) - INTERVAL_MILLIS);
        }
        return max;
    }

    /** Appends an entry to the log and returns its index. */
    private static long appendEntry(AwaServerProcess server) {
        Log log = server.remote().log();
        Outcome outcome = log.noop(log.newCommandId(), Duration.ofSeconds(10));
        if (outcome instanceof Outcome.Done done) {
            return done.number();
        }
        throw new IllegalStateException(outcome.toString());
    }
}
