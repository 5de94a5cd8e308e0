package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCandidateLauncher;
import io.arewealive.benchmarks.cluster.EtcdCluster;
import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.cluster.LeaderCandidates;
import io.arewealive.benchmarks.cluster.ZooKeeperCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.NetworkNamespaces;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Measures the time from a fault of the leader among three services until another service acts as the leader. The leader is killed, stopped
 * or isolated from the network, and restarted after each round.
 */
public final class LeaderFailoverBenchmark {

    private final BenchmarkContext context;

    /** Injects or repairs a fault of the i-th candidate. */
    private interface Action {
        void apply(int i, RecordedProcess process) throws IOException, InterruptedException;
    }

    /**
     * A fault, how often it is injected, and the name of the measurement.
     *
     * @param onRaftLeader whether the victim must be AWA's Raft leader or a follower; empty if it may be either
     */
    private record Scenario(String name, int rounds, Action fault, Action repair, Optional<Boolean> onRaftLeader) {

        Scenario(String name, int rounds, Action fault, Action repair) {
            this(name, rounds, fault, repair, Optional.empty());
        }

        Scenario withElection() {
            return new Scenario(name, rounds, fault, repair, Optional.of(true));
        }

        Scenario withoutElection() {
            return new Scenario(name + MeasurementNames.WITHOUT_ELECTION, rounds, fault, repair, Optional.of(false));
        }
    }

    public LeaderFailoverBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measureCrashes() throws IOException, InterruptedException {
        var crash = scenario(MeasurementNames.SERVICE_CRASH_FAILOVER, context.rounds(), (i, process) -> process.kill());
        var shortCrash =
                scenario(MeasurementNames.SERVICE_CRASH_FAILOVER, reducedRounds(), (i, process) -> process.kill());
        measureAwa(crash.withElection());
        measureAwa(crash.withoutElection());
        measureAwa(scenario(
                MeasurementNames.CONTAINER_CRASH_FAILOVER,
                reducedRounds(),
                (i, process) -> process.killWithDescendants()));
        measureDefaultPeers(shortCrash);
        measureTunedPeers(crash);
    }

    public void measureStalls() throws IOException, InterruptedException {
        var hang = scenario(
                MeasurementNames.SERVICE_HANG_FAILOVER, reducedRounds(), (i, process) -> process.signal("STOP"));
        measureAwa(hang);
        measureIsolation();
        // Hazelcast waits a minute by default.
        measureDefaultPeers(scenario(hang.name(), Math.max(1, context.rounds() / 3), hang.fault()));
        measureTunedPeers(hang);
    }

    /** Returns half the rounds, but up to three in any case, so that the results have a spread. */
    private int reducedRounds() {
        return Math.max(Math.min(3, context.rounds()), context.rounds() / 2);
    }

    private static Scenario scenario(String name, int rounds, Action fault) {
        return new Scenario(name, rounds, fault, (i, process) -> {});
    }

    /** Tuned peers always have the tuned profile beside them. */
    private void measureAwa(Scenario scenario) throws IOException, InterruptedException {
        Set<String> profiles = new LinkedHashSet<>(context.profiles());
        if (context.measuresPeers()) {
            profiles.add("fast");
        }
        for (String profile : profiles) {
            context.report()
                    .addResult(
                            scenario.name(),
                            "ms",
                            profile,
                            measure(AwaCandidateLauncher.onLoopback(context, profile), scenario));
        }
    }

    private void measureIsolation() throws IOException, InterruptedException {
        NetworkNamespaces network;
        try {
            network = new NetworkNamespaces(LeaderCandidates.SIZE);
        } catch (IOException | IllegalStateException e) {
            context.report()
                    .addSkipped("\"" + MeasurementNames.SERVICE_ISOLATION_FAILOVER
                            + "\", which needs root and network namespaces (" + e.getMessage() + ")");
            return;
        }
        try (network) {
            var isolation = new Scenario(
                    MeasurementNames.SERVICE_ISOLATION_FAILOVER,
                    reducedRounds(),
                    (i, process) -> network.setConnected(i, false),
                    (i, process) -> network.setConnected(i, true));
            for (String profile : context.profiles()) {
                context.report()
                        .addResult(
                                isolation.name(),
                                "ms",
                                profile,
                                measure(AwaCandidateLauncher.inNamespaces(network, context, profile), isolation));
            }
        }
    }

    private void measureDefaultPeers(Scenario scenario) throws InterruptedException {
        context.measurePeer("etcd", () -> measureEtcd(EtcdCluster.Timing.DEFAULT, scenario));
        context.measurePeer("ZooKeeper", () -> measureZooKeeper(ZooKeeperCluster.Timing.DEFAULT, scenario));
        context.measurePeer("Hazelcast", () -> measureHazelcast(JavaPeerCluster.HAZELCAST_LOCK, scenario));
    }

    private void measureTunedPeers(Scenario scenario) throws InterruptedException {
        context.measurePeer("etcd tuned", () -> measureEtcd(EtcdCluster.Timing.TUNED, scenario));
        context.measurePeer("ZooKeeper tuned", () -> measureZooKeeper(ZooKeeperCluster.Timing.TUNED, scenario));
        context.measurePeer("Hazelcast tuned", () -> measureHazelcast(JavaPeerCluster.HAZELCAST_LOCK_TUNED, scenario));
    }

    private void measureEtcd(EtcdCluster.Timing timing, Scenario scenario) throws IOException, InterruptedException {
        try (var etcd = new EtcdCluster(context, timing)) {
            etcd.startAll();
            reportPeer(scenario, timing.label(), measure(etcd.candidates(1), scenario));
        }
    }

    private void measureZooKeeper(ZooKeeperCluster.Timing timing, Scenario scenario)
            throws IOException, InterruptedException {
        try (var servers = new ZooKeeperCluster(context, timing)) {
            servers.startAll();
            reportPeer(scenario, timing.label(), measure(servers, scenario));
        }
    }

    private void measureHazelcast(JavaPeerCluster.PeerType type, Scenario scenario)
            throws IOException, InterruptedException {
        try (var members = new JavaPeerCluster(context, type, LeaderCandidates.SIZE)) {
            reportPeer(scenario, type.label(), measure(members::start, scenario));
        }
    }

    /** The service of a peer is a single process, so killing it and killing all processes of its container are the same fault. */
    private void reportPeer(Scenario scenario, String peer, List<Double> times) {
        context.report().addPeerResult(scenario.name(), "ms", peer, times);
        if (scenario.name().equals(MeasurementNames.SERVICE_CRASH_FAILOVER)) {
            context.report().addPeerResult(MeasurementNames.CONTAINER_CRASH_FAILOVER, "ms", peer, times);
        }
    }

    private static List<Double> measure(LeaderCandidates.Launcher launcher, Scenario scenario)
            throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        try (var candidates = new LeaderCandidates(launcher)) {
            candidates.startAll();
            for (int round = 0; round < scenario.rounds(); round++) {
                if (scenario.onRaftLeader().isPresent()) {
                    candidates.arrange(scenario.onRaftLeader().get());
                }
                CpuMonitor.awaitIdle();
                int victim = candidates.leader();
                long begin = System.nanoTime();
                scenario.fault().apply(victim, candidates.process(victim));
                times.add(Wait.millis(begin, candidates.awaitNewLeader(victim, begin)));
                scenario.repair().apply(victim, candidates.process(victim));
                if (round + 1 < scenario.rounds()) {
                    candidates.restart(victim);
                }
            }
        }
        return times;
    }
}
