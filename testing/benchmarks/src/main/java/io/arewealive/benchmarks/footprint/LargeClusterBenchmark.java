package io.arewealive.benchmarks.footprint;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.SerfCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuUsage;
import io.arewealive.benchmarks.harness.NetworkNamespaces;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how long many servers on one machine take to form a cluster, how much CPU time, memory and threads each one uses at rest, and how
 * soon a failure is known. As many Serf agents are measured for comparison.
 */
public final class LargeClusterBenchmark {

    private static final Duration TIMEOUT = Duration.ofMinutes(4);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);
    private static final int SETTLE_MILLIS = 30_000;
    private static final int PAUSE_MILLIS = 5_000;

    private static final int MAX_VICTIMS = 3;
    private static final String ONLINE = "online";
    private static final String OFFLINE = "offline";
    private static final String SERF = "Serf";

    private final BenchmarkContext context;

    public LargeClusterBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (int size : context.options().large()) {
            String label = size + " servers, ";
            for (String profile : context.profiles()) {
                Optional<NetworkNamespaces> network = createNetwork(size, label);
                try (var cluster = network.isPresent()
                        ? AwaCluster.inNamespaces(context, profile, size, network.get())
                        : AwaCluster.onLoopback(context, profile, size)) {
                    new Run(cluster, label, profile).measure(network);
                } finally {
                    network.ifPresent(NetworkNamespaces::close);
                }
            }
            context.measurePeer(SERF, () -> measureSerf(size, label));
        }
    }

    private Optional<NetworkNamespaces> createNetwork(int size, String label) throws InterruptedException {
        try {
            return Optional.of(new NetworkNamespaces(2, size));
        } catch (IOException | IllegalStateException e) {
            context.report()
                    .addSkipped(
                            label + "the partition, which needs root and network namespaces (" + e.getMessage() + ")");
            return Optional.empty();
        }
    }

    /** The measurements of one cluster. Each time ends when the last server has logged the state. */
    private final class Run {
        private final AwaCluster cluster;
        private final List<AwaServerProcess> running;
        private final String label;
        private final String profile;

        Run(AwaCluster cluster, String label, String profile) {
            this.cluster = cluster;
            this.running = new ArrayList<>(cluster.servers());
            this.label = label;
            this.profile = profile;
        }

        void measure(Optional<NetworkNamespaces> network) throws IOException, InterruptedException {
            running.forEach(server -> server.setEnvironment("AWA_LOG_LEVEL", "debug"));
            cluster.launch("--first");
            report(MeasurementNames.CLUSTER_FORMATION, "ms", List.of(await(Instant.now(), running, running, ONLINE)));
            report(MeasurementNames.CLUSTER_FALSE_ALARMS, "alarms", List.of((double)
                    running.get(0).log().losses()));
            awaitNormalDetection();
            measureRest();
            measureFaults();
            if (network.isPresent()) {
                awaitNormalDetection();
                measurePartition(network.get()); // last, because it may overload the machine for minutes
            }
        }

        /** Waits until the servers have recovered from an overload of the machine. */
        private void awaitNormalDetection() throws InterruptedException {
            Instant end = Instant.now().plus(TIMEOUT);
            while (running.stream().anyMatch(this::isSlowedDown)) {
                if (Instant.now().isAfter(end)) {
                    throw new IllegalStateException("false alarms continued for " + TIMEOUT.toMinutes() + " minutes");
                }
                Thread.sleep(POLL_INTERVAL.toMillis());
            }
        }

        private boolean isSlowedDown(AwaServerProcess server) {
            server.log().update();
            return server.log().isSlowedDown();
        }

        private void measureRest() throws IOException, InterruptedException {
            Resources used =
                    measureResources(running.stream().map(AwaServerProcess::pid).toList());
            running.get(0).log().update();
            int leader = running.stream()
                    .map(AwaServerProcess::name)
                    .toList()
                    .indexOf(running.get(0).log().leader());
            report(MeasurementNames.CLUSTER_CPU, "s", used.cpu());
            report(MeasurementNames.CLUSTER_LEADER_CPU, "s", List.of(used.cpu().get(leader)));
            report(MeasurementNames.CLUSTER_THREADS, "threads", used.threads());
            report(MeasurementNames.CLUSTER_SOCKETS, "sockets", used.sockets());
            report(MeasurementNames.CLUSTER_MEMORY, "MiB", used.memory());
        }

        private void measurePartition(NetworkNamespaces network) throws IOException, InterruptedException {
            List<AwaServerProcess> first = side(0);
            List<AwaServerProcess> second = side(1);
            Instant begin = Instant.now();
            network.setConnected(1, false);
            double shown = Math.max(await(begin, first, second, OFFLINE), await(begin, second, first, OFFLINE));
            report(MeasurementNames.CLUSTER_SPLIT, "ms", List.of(shown));
            Thread.sleep(PAUSE_MILLIS);
            begin = Instant.now();
            network.setConnected(1, true);
            report(MeasurementNames.PARTITION_HEALED, "ms", List.of(await(begin, running, running, ONLINE)));
        }

        private List<AwaServerProcess> side(int namespace) {
            return IntStream.range(0, running.size())
                    .filter(i -> i % 2 == namespace)
                    .mapToObj(running::get)
                    .toList();
        }

        /** Stops and then kills the servers that were started last, which do not vote unless there are only three. */
        private void measureFaults() throws IOException, InterruptedException {
            int count = Math.min(MAX_VICTIMS, Math.max(1, running.size() / 3));
            List<AwaServerProcess> victims = List.copyOf(running.subList(running.size() - count, running.size()));
            List<Double> hangs = new ArrayList<>();
            for (AwaServerProcess victim : victims) {
                awaitNormalDetection();
                Instant begin = Instant.now();
                victim.signal("STOP");
                hangs.add(await(begin, cluster.serversExcept(victim), List.of(victim), OFFLINE));
                victim.signal("CONT");
                Thread.sleep(PAUSE_MILLIS);
            }
            report(MeasurementNames.HANG_DETECTED, "ms", hangs);
            List<Double> crashes = new ArrayList<>();
            for (AwaServerProcess victim : victims) {
                running.remove(victim);
                Instant begin = Instant.now();
                victim.kill();
                crashes.add(await(begin, running, List.of(victim), OFFLINE));
                Thread.sleep(PAUSE_MILLIS);
            }
            report(MeasurementNames.CRASH_DETECTED, "ms", crashes);
        }

        private void report(String name, String unit, List<Double> values) {
            context.report().addResult(label + name, unit, profile, values);
        }
    }

    /** Waits until all viewers show all subjects in a state, and returns the milliseconds from the beginning until the last one logged that. */
    private static double await(
            Instant begin, List<AwaServerProcess> viewers, List<AwaServerProcess> subjects, String state)
            throws InterruptedException {
        while (Instant.now().isBefore(begin.plus(TIMEOUT))) {
            Thread.sleep(POLL_INTERVAL.toMillis());
            Optional<Instant> end = shownSince(viewers, subjects, state);
            if (end.isPresent()) {
                return Duration.between(begin, end.get()).toNanos() / 1e6;
            }
        }
        throw new IllegalStateException(subjects.size() + " servers were not shown as " + state + " by "
                + viewers.size() + " within " + TIMEOUT.toMinutes() + " minutes");
    }

    private static Optional<Instant> shownSince(
            List<AwaServerProcess> viewers, List<AwaServerProcess> subjects, String state) {
        Instant last = Instant.MIN;
        for (AwaServerProcess viewer : viewers) {
            viewer.log().update();
            for (AwaServerProcess subject : subjects) {
                Optional<Instant> since =
                        subject == viewer ? Optional.of(last) : viewer.log().since(subject.name(), state);
                if (since.isEmpty()) {
                    return since;
                }
                last = since.get().isAfter(last) ? since.get() : last;
            }
        }
        return Optional.of(last);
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

    /** The CPU seconds per minute, threads, sockets and mebibytes of each process. */
    private record Resources(List<Double> cpu, List<Double> threads, List<Double> sockets, List<Double> memory) {}

    private Resources measureResources(List<Long> pids) throws IOException, InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        var cpu = new CpuUsage(pids);
        Thread.sleep(context.options().idle().toMillis());
        var used = new Resources(cpu.secondsPerMinute(), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        for (long pid : pids) {
            Path process = Path.of("/proc", Long.toString(pid));
            used.threads().add(BenchmarkEnvironment.threadCount(pid));
            used.sockets().add(countSockets(process));
            used.memory().add(proportionalMebibytes(process));
        }
        return used;
    }

    private static double countSockets(Path process) throws IOException {
        try (Stream<Path> descriptors = Files.list(process.resolve("fd"))) {
            return descriptors.filter(LargeClusterBenchmark::isSocket).count();
        }
    }

    private static boolean isSocket(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().startsWith("socket:");
        } catch (IOException e) {
            return false; // it has just been closed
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
