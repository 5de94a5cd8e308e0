package io.arewealive.benchmarks.coordination;

import io.arewealive.benchmarks.cluster.CommandProcess;
import io.arewealive.benchmarks.cluster.ServiceCluster;
import io.arewealive.benchmarks.cluster.ZooKeeperCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.WarmUp;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Measures acquiring and releasing locks without contention: AWA beside Curator, and AWA with a database beside ShedLock. The clients of AWA
 * run inside the Raft leader or a follower, and those of Curator are connected to the leader or a follower of ZooKeeper.
 */
public final class LockBenchmark {

    private static final int THREADS = 64;
    private static final Duration ROUND = Duration.ofSeconds(1);

    private final BenchmarkContext context;

    public LockBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws InterruptedException {
        for (String profile : context.profiles()) {
            context.attempt(MeasurementNames.LOCK + "profile " + profile, () -> measureListed(profile));
            context.attempt(MeasurementNames.DATABASE_LOCK + "profile " + profile, () -> measureWithDatabase(profile));
        }
        context.measurePeer("Curator", this::measureCurator);
        context.measurePeer("ShedLock", this::measureShedLock);
    }

    private void measureListed(String profile) throws IOException, InterruptedException {
        try (var cluster = new ServiceCluster(context)) {
            cluster.startListed(profile);
            measureRounds(MeasurementNames.LOCK, cluster::leader, cluster::follower)
                    .report(context.report(), profile);
        }
    }

    private void measureWithDatabase(String profile) throws IOException, InterruptedException {
        try (var cluster = new ServiceCluster(context)) {
            cluster.startWithDatabase(profile);
            measureRounds(MeasurementNames.DATABASE_LOCK, cluster::leader, cluster::follower)
                    .report(context.report(), profile);
        }
    }

    private void measureCurator() throws IOException, InterruptedException {
        try (var servers = new ZooKeeperCluster(context, ZooKeeperCluster.Timing.DEFAULT)) {
            servers.startAll();
            try (var leader = CommandProcess.startPeer(context, "CuratorLocks", servers.awaitAddress("leader"));
                    var follower =
                            CommandProcess.startPeer(context, "CuratorLocks", servers.awaitAddress("follower"))) {
                measureRounds(MeasurementNames.LOCK, () -> leader, () -> follower)
                        .reportPeer(context.report(), "Curator");
            }
        }
    }

    /** All clients of ShedLock are equal, so one has both roles. */
    private void measureShedLock() throws IOException, InterruptedException {
        try (var client = CommandProcess.startPeer(context, "ShedLockLocks")) {
            measureRounds(MeasurementNames.DATABASE_LOCK, () -> client, () -> client)
                    .reportPeer(context.report(), "ShedLock");
        }
    }

    private Rounds measureRounds(String prefix, Supplier<CommandProcess> leader, Supplier<CommandProcess> follower)
            throws IOException, InterruptedException {
        WarmUp.run(time -> {
            for (Supplier<CommandProcess> client : List.of(leader, follower)) {
                rate(client.get(), THREADS, time.dividedBy(4));
                rate(client.get(), 1, time.dividedBy(4));
            }
        });
        CpuMonitor.awaitIdle();
        var rounds = new Rounds();
        for (int round = 0; round < context.rounds(); round++) {
            measureRound(rounds, prefix + MeasurementNames.ON_LEADER, leader.get());
            measureRound(rounds, prefix + MeasurementNames.ON_FOLLOWER, follower.get());
        }
        return rounds;
    }

    private static void measureRound(Rounds rounds, String prefix, CommandProcess client) throws IOException {
        rounds.add(prefix + MeasurementNames.LOCK_1_THREAD, "us", 1e6 / rate(client, 1, ROUND));
        rounds.add(prefix + MeasurementNames.LOCK_64_THREADS, "a second", rate(client, THREADS, ROUND));
    }

    private static double rate(CommandProcess client, int threads, Duration duration) throws IOException {
        return Double.parseDouble(client.execute("lock " + threads + " " + duration));
    }
}
