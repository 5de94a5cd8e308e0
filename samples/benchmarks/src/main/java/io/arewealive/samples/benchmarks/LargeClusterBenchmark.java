package io.arewealive.samples.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures how long many servers on one machine take to form a cluster, how much CPU time, memory and threads each one uses at rest, and how
 * soon a failure is known. As many Serf agents are measured for comparison.
 */
final class LargeClusterBenchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int SETTLE_MILLIS = 20_000;
    private static final int PAUSE_MILLIS = 5_000;
    private static final int WATCHED_SERVERS = 8;
    private static final String SERF = "Serf";

    private final BenchmarkContext context;

    LargeClusterBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    void measure() throws IOException, InterruptedException {
        for (int size : context.options().crowd()) {
            String label = size + " servers, ";
            for (String profile : context.profiles()) {
                try (var cluster = AwaCluster.onLoopback(context, profile, size)) {
                    measure(cluster, label, profile);
                }
            }
            context.measurePeer(SERF, () -> measureSerf(size, label));
        }
    }

    private void measure(AwaCluster cluster, String label, String profile) throws IOException, InterruptedException {
        cluster.launch("--first");
        List<AwaServerProcess> servers = cluster.servers();
        long begin = System.nanoTime();
        List<AwaServerProcess> observers =
                List.of(servers.get(0), servers.get(servers.size() / 2), servers.get(servers.size() - 1));
        for (AwaServerProcess observer : observers.subList(1, 3)) {
            observer.connect();
        }
        if (!awaitAll(observers, servers.size())) {
            context.report()
                    .addSkipped(label + "profile " + profile + ": not all servers were reported as online within "
                            + TIMEOUT.toMinutes() + " minutes");
            return;
        }
        context.report()
                .addResult(
                        label + MeasurementNames.CLUSTER_FORMATION,
                        "ms",
                        profile,
                        List.of(Wait.millis(begin, System.nanoTime())));
        Resources used =
                measureResources(servers.stream().map(AwaServerProcess::pid).toList());
        int leader = servers.stream()
                .map(AwaServerProcess::name)
                .toList()
                .indexOf(servers.get(0).remote().status().leader().orElseThrow());
        context.report().addResult(label + MeasurementNames.CLUSTER_CPU, "s", profile, used.cpu());
        context.report()
                .addResult(
                        label + MeasurementNames.CLUSTER_LEADER_CPU,
                        "s",
                        profile,
                        List.of(used.cpu().get(leader)));
        context.report().addResult(label + MeasurementNames.CLUSTER_THREADS, "threads", profile, used.threads());
        context.report().addResult(label + MeasurementNames.CLUSTER_MEMORY, "MiB", profile, used.memory());
        measureFaults(servers, label, profile);
    }

    private static boolean awaitAll(List<AwaServerProcess> observers, int size) throws InterruptedException {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        while (System.nanoTime() - deadline < 0) {
            if (observers.stream().allMatch(observer -> seesAll(observer, size))) {
                return true;
            }
            Thread.sleep(POLL_INTERVAL.toMillis());
        }
        return false;
    }

    private static boolean seesAll(AwaServerProcess observer, int size) {
        return observer.remote().status().summary().online() == size;
    }

    /** An observer is killed and another one stopped. Watching costs a JMX connection, so only some servers are watched. */
    private void measureFaults(List<AwaServerProcess> servers, String label, String profile)
            throws IOException, InterruptedException {
        List<AwaServerProcess> watched = new ArrayList<>();
        int step = Math.max(1, servers.size() / WATCHED_SERVERS);
        for (int i = 0; i < servers.size() - 2; i += step) {
            servers.get(i).disconnect();
            servers.get(i).connect();
            watched.add(servers.get(i));
        }
        Thread.sleep(PAUSE_MILLIS);
        AwaServerProcess hanging = servers.get(servers.size() - 1);
        long begin = System.nanoTime();
        hanging.signal("STOP");
        double hang = Wait.millis(begin, AwaCluster.awaitOffline(watched, hanging.name(), begin));
        hanging.signal("CONT");
        Thread.sleep(PAUSE_MILLIS);
        AwaServerProcess killed = servers.get(servers.size() - 2);
        begin = System.nanoTime();
        killed.kill();
        double crash = Wait.millis(begin, AwaCluster.awaitOffline(watched, killed.name(), begin));
        context.report().addResult(label + MeasurementNames.HANG_DETECTED, "ms", profile, List.of(hang));
        context.report().addResult(label + MeasurementNames.CRASH_DETECTED, "ms", profile, List.of(crash));
    }

    private void measureSerf(int size, String label) throws IOException, InterruptedException {
        try (var serf = new SerfCluster(context.createDirectory("serf-" + size))) {
            context.report()
                    .addPeerResult(label + MeasurementNames.CLUSTER_FORMATION, "ms", SERF, List.of(serf.start(size)));
            List<RecordedProcess> agents = serf.agents();
            Resources used =
                    measureResources(agents.stream().map(RecordedProcess::pid).toList());
            context.report().addPeerResult(label + MeasurementNames.CLUSTER_CPU, "s", SERF, used.cpu());
            context.report().addPeerResult(label + MeasurementNames.CLUSTER_THREADS, "threads", SERF, used.threads());
            context.report().addPeerResult(label + MeasurementNames.CLUSTER_MEMORY, "MiB", SERF, used.memory());
            RecordedProcess victim = agents.get(size - 1);
            long begin = System.nanoTime();
            victim.kill();
            double slowest = 0;
            for (RecordedProcess agent : agents.subList(0, size - 1)) {
                long noticed = agent.await(
                        "the failure", begin, line -> line.contains("EventMemberFailed: " + victim.name() + " "));
                slowest = Math.max(slowest, Wait.millis(begin, noticed));
            }
            context.report().addPeerResult(label + MeasurementNames.CRASH_DETECTED, "ms", SERF, List.of(slowest));
        }
    }

    /** The CPU seconds per minute, threads and mebibytes of each process. */
    private record Resources(List<Double> cpu, List<Double> threads, List<Double> memory) {}

    private Resources measureResources(List<Long> pids) throws IOException, InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        List<Double> before =
                pids.stream().map(BenchmarkEnvironment::cpuSeconds).toList();
        long millis = context.options().idle().toMillis();
        Thread.sleep(millis);
        var used = new Resources(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (int i = 0; i < pids.size(); i++) {
            used.cpu().add((BenchmarkEnvironment.cpuSeconds(pids.get(i)) - before.get(i)) * 60_000 / millis);
        }
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            used.threads().add(countThreads(process));
            used.memory().add(proportionalMebibytes(process));
        }
        return used;
    }

    private static double countThreads(Path process) throws IOException {
        try (Stream<Path> tasks = Files.list(process.resolve("task"))) {
            return tasks.count();
        }
    }

    /** Returns the proportional set size (PSS), in which each process counts its share of the memory that it shares with others. */
    private static double proportionalMebibytes(Path process) throws IOException {
        return Files.readAllLines(process.resolve("smaps_rollup")).stream()
                .filter(line -> line.startsWith("Pss:"))
                .mapToDouble(line -> Double.parseDouble(line.replaceAll("[^0-9]", "")) / 1024)
                .findFirst()
                .orElseThrow();
    }
}
