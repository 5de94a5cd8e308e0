package io.arewealive.benchmarks.footprint;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.DataSeeder;
import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.harness.BaselineBarrier;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuUsage;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.benchmarks.report.BenchmarkReport;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures memory, threads and CPU time without clients and writes: of servers that retain the default number of table changes, of embedded nodes, and
 * of Hazelcast members. The clusters have three members each, and run at the same time.
 */
public final class IdleFootprintBenchmark {

    private static final int RETAINED_CHANGES = 10_000;
    private static final String HEAP = "-Xmx64m";

    private final BenchmarkContext context;

    public IdleFootprintBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var hazelcast = new JavaPeerCluster(context, JavaPeerCluster.HAZELCAST, 3);
                    var embedded = new ServiceCluster(context);
                    var withMaster = AwaCluster.onLoopback(context, profile, 3);
                    var withoutMaster = AwaCluster.onLoopback(context, profile, 3)) {
                List<Long> members = new ArrayList<>();
                if (profile.equals(context.profiles().get(0))) {
                    context.measurePeer("Hazelcast", () -> {
                        hazelcast.startAll();
                        hazelcast.members().forEach(member -> members.add(member.pid()));
                    });
                }
                BaselineBarrier.await(context, "idle-start-" + profile);
                embedded.startListed(profile);
                measure(
                        profile,
                        start(withMaster, profile, true),
                        start(withoutMaster, profile, false),
                        embedded.pids(),
                        members);
            }
        }
    }

    /** Starts servers and returns their process ids. A master renews a lease; embedded nodes have none by default. */
    private List<Long> start(AwaCluster cluster, String profile, boolean hasMaster)
            throws IOException, InterruptedException {
        cluster.servers()
                .forEach(server -> server.setEnvironment("AWA_JAVA_OPTS", HEAP + " -Dawa.master=" + hasMaster));
        DataSeeder.writeChanges(
                context, cluster.first(), profile, RETAINED_CHANGES, RETAINED_CHANGES + RETAINED_CHANGES / 2);
        cluster.start();
        cluster.servers().forEach(AwaServerProcess::disconnect);
        return cluster.servers().stream().map(AwaServerProcess::pid).toList();
    }

    private void measure(
            String profile, List<Long> withMaster, List<Long> withoutMaster, List<Long> embedded, List<Long> hazelcast)
            throws IOException, InterruptedException {
        BaselineBarrier.await(context, "idle-settle-" + profile);
        Thread.sleep(context.options().settle().toMillis());
        Map<String, CpuUsage> usage = new LinkedHashMap<>();
        usage.put(MeasurementNames.IDLE_CPU, new CpuUsage(withMaster));
        usage.put(MeasurementNames.IDLE_CPU_WITHOUT_MASTER, new CpuUsage(withoutMaster));
        usage.put(MeasurementNames.IDLE_CPU_EMBEDDED, new CpuUsage(embedded));
        var peerUsage = new CpuUsage(hazelcast);
        Thread.sleep(context.options().idle().toMillis());
        BenchmarkReport report = context.report();
        usage.forEach((name, cpu) -> report.addResult(name, "s", profile, cpu.secondsPerMinute()));
        report.addResult(MeasurementNames.IDLE_MEMORY, "MiB", profile, memory(withMaster));
        report.addResult(MeasurementNames.IDLE_MEMORY_EMBEDDED, "MiB", profile, memory(embedded));
        report.addResult(MeasurementNames.IDLE_THREADS_EMBEDDED, "threads", profile, threads(embedded));
        if (!hazelcast.isEmpty()) {
            List<Double> cpu = peerUsage.secondsPerMinute();
            usage.keySet().forEach(name -> report.addPeerResult(name, "s", "Hazelcast", cpu));
            report.addPeerResult(MeasurementNames.IDLE_MEMORY, "MiB", "Hazelcast", memory(hazelcast));
            report.addPeerResult(MeasurementNames.IDLE_MEMORY_EMBEDDED, "MiB", "Hazelcast", memory(hazelcast));
            report.addPeerResult(MeasurementNames.IDLE_THREADS_EMBEDDED, "threads", "Hazelcast", threads(hazelcast));
        }
    }

    private static List<Double> memory(List<Long> pids) throws IOException {
        List<Double> mebibytes = new ArrayList<>();
        for (long pid : pids) {
            mebibytes.add(BenchmarkEnvironment.residentMebibytes(pid));
        }
        return mebibytes;
    }

    private static List<Double> threads(List<Long> pids) throws IOException {
        List<Double> counts = new ArrayList<>();
        for (long pid : pids) {
            counts.add(BenchmarkEnvironment.threadCount(pid));
        }
        return counts;
    }
}
