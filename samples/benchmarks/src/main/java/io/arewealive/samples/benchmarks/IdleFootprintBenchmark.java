package io.arewealive.samples.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures memory and CPU time of servers without clients and writes. They retain the default number of table changes. */
final class IdleFootprintBenchmark {

    private static final int RETAINED_CHANGES = 10_000;
    /** The performance target for memory assumes this heap size. */
    private static final String HEAP = "-Xmx64m";

    private static final int SETTLE_MILLIS = 60_000;

    private final BenchmarkContext context;

    IdleFootprintBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    void measure() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            measure(profile, true);
            measure(profile, false);
        }
    }

    /** @param hasMaster whether a lease is renewed. Embedded nodes have no master by default */
    private void measure(String profile, boolean hasMaster) throws IOException, InterruptedException {
        try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
            cluster.servers()
                    .forEach(server -> server.setEnvironment("AWA_JAVA_OPTS", HEAP + " -Dawa.master=" + hasMaster));
            DataSeeder.writeChanges(
                    context, cluster.first(), profile, RETAINED_CHANGES, RETAINED_CHANGES + RETAINED_CHANGES / 2);
            cluster.start();
            cluster.servers().forEach(AwaServerProcess::disconnect);
            Thread.sleep(SETTLE_MILLIS);
            measure(cluster.servers(), profile, hasMaster);
        }
    }

    private void measure(List<AwaServerProcess> servers, String profile, boolean hasMaster)
            throws IOException, InterruptedException {
        List<Double> before = servers.stream().map(AwaServerProcess::cpuSeconds).toList();
        long millis = context.options().idle().toMillis();
        Thread.sleep(millis);
        List<Double> cpu = new ArrayList<>();
        List<Double> memory = new ArrayList<>();
        for (int i = 0; i < servers.size(); i++) {
            cpu.add((servers.get(i).cpuSeconds() - before.get(i)) * 60_000 / millis);
            memory.add(servers.get(i).residentMebibytes());
        }
        if (hasMaster) {
            context.report().addResult(MeasurementNames.IDLE_MEMORY, "MiB", profile, memory);
        }
        String name = hasMaster ? MeasurementNames.IDLE_CPU : MeasurementNames.IDLE_CPU_WITHOUT_MASTER;
        context.report().addResult(name, "s", profile, cpu);
    }
}
