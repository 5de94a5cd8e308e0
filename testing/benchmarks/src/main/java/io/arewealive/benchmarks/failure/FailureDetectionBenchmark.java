package io.arewealive.benchmarks.failure;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.EtcdCluster;
import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.options.BenchmarkType;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Measures the time from SIGKILL or SIGSTOP of a server until all others report it offline and, if it was the leader, until they report a
 * new one. The leader and a follower fail in turn.
 */
public final class FailureDetectionBenchmark {

    private static final int MIN_PAUSE_MILLIS = 300;

    /** A server that resumes after SIGSTOP extends its timeouts for a while. The next fault must not occur during that time. */
    private static final int RECOVERY_MILLIS = 10_000;

    private final BenchmarkContext context;
    private final boolean isMachineBusy;

    public FailureDetectionBenchmark(BenchmarkContext context) {
        this(context, false);
    }

    /** @param isMachineBusy whether the caller overloads the machine on purpose */
    FailureDetectionBenchmark(BenchmarkContext context, boolean isMachineBusy) {
        this.context = context;
        this.isMachineBusy = isMachineBusy;
    }

    public void measureCrashes() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                cluster.start("--first");
                measureCrashes(cluster, profile, "");
            }
        }
        context.measurePeer(
                "Hazelcast", () -> measureJavaPeer(JavaPeerCluster.HAZELCAST, "KILL", MeasurementNames.CRASH_DETECTED));
        context.measurePeer(
                "JGroups", () -> measureJavaPeer(JavaPeerCluster.JGROUPS, "KILL", MeasurementNames.CRASH_DETECTED));
        context.measurePeer(
                "etcd", () -> measureEtcd(EtcdCluster.Timing.DEFAULT, "KILL", MeasurementNames.CRASH_NEW_LEADER));
        context.measurePeer(
                "etcd tuned", () -> measureEtcd(EtcdCluster.Timing.TUNED, "KILL", MeasurementNames.CRASH_NEW_LEADER));
    }

    public void measureHangs() throws IOException, InterruptedException {
        for (String profile : context.profiles()) {
            try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
                cluster.start("--first");
                measureHangs(cluster, profile, "");
            }
        }
        context.measurePeer(
                "JGroups", () -> measureJavaPeer(JavaPeerCluster.JGROUPS, "STOP", MeasurementNames.HANG_DETECTED));
        context.measurePeer(
                "etcd tuned", () -> measureEtcd(EtcdCluster.Timing.TUNED, "STOP", MeasurementNames.HANG_NEW_LEADER));
    }

    /** Also measures how long each victim takes to restart, unless the benchmark {@code start} reports that. */
    void measureCrashes(AwaCluster cluster, String profile, String namePrefix)
            throws IOException, InterruptedException {
        List<Double> detectionTimes = new ArrayList<>();
        List<Double> failoverTimes = new ArrayList<>();
        List<Double> restartTimes = new ArrayList<>();
        for (int i = 0; i < context.rounds() * 2; i++) {
            AwaServerProcess victim = victim(cluster, i);
            injectFault(cluster, victim, i % 2 == 0, "KILL", detectionTimes, failoverTimes);
            victim.awaitExit();
            long restartNanos = System.nanoTime();
            victim.start();
            restartTimes.add(Wait.millis(restartNanos, AwaCluster.awaitOnline(victim)));
            cluster.awaitHealthy();
        }
        context.report().addResult(namePrefix + MeasurementNames.CRASH_DETECTED, "ms", profile, detectionTimes);
        context.report().addResult(namePrefix + MeasurementNames.CRASH_NEW_LEADER, "ms", profile, failoverTimes);
        if (!namePrefix.isEmpty() || !context.options().benchmarks().contains(BenchmarkType.START)) {
            context.report().addResult(namePrefix + MeasurementNames.RESTART, "ms", profile, restartTimes);
        }
    }

    void measureHangs(AwaCluster cluster, String profile, String namePrefix) throws IOException, InterruptedException {
        List<Double> detectionTimes = new ArrayList<>();
        List<Double> failoverTimes = new ArrayList<>();
        for (int i = 0; i < context.rounds() * 2; i++) {
            AwaServerProcess victim = victim(cluster, i);
            injectFault(cluster, victim, i % 2 == 0, "STOP", detectionTimes, failoverTimes);
            victim.signal("CONT");
            cluster.awaitHealthy();
            Thread.sleep(RECOVERY_MILLIS);
        }
        context.report().addResult(namePrefix + MeasurementNames.HANG_DETECTED, "ms", profile, detectionTimes);
        context.report().addResult(namePrefix + MeasurementNames.HANG_NEW_LEADER, "ms", profile, failoverTimes);
    }

    private static AwaServerProcess victim(AwaCluster cluster, int round) {
        AwaServerProcess leader = cluster.leader();
        return round % 2 == 0 ? leader : cluster.serversExcept(leader).get(round / 2 % 2);
    }

    private void injectFault(
            AwaCluster cluster,
            AwaServerProcess victim,
            boolean isLeader,
            String signal,
            List<Double> detectionTimes,
            List<Double> failoverTimes)
            throws IOException, InterruptedException {
        List<AwaServerProcess> survivors = cluster.serversExcept(victim);
        pauseRandomly();
        long begin = System.nanoTime();
        if (signal.equals("KILL")) {
            victim.kill();
        } else {
            victim.signal(signal);
        }
        detectionTimes.add(Wait.millis(begin, AwaCluster.awaitOffline(survivors, victim.name(), begin)));
        if (isLeader) {
            failoverTimes.add(Wait.millis(begin, AwaCluster.awaitNewLeader(survivors, victim.name(), begin)));
        }
    }

    /**
     * Waits for a random time, so that faults are not synchronized with heartbeats. On a quiet machine, also waits until the previous victim has
     * finished its startup, which would otherwise take a core from the others.
     */
    private void pauseRandomly() throws IOException, InterruptedException {
        if (isMachineBusy) {
            Thread.sleep(MIN_PAUSE_MILLIS + ThreadLocalRandom.current().nextInt(MIN_PAUSE_MILLIS));
        } else {
            CpuMonitor.awaitIdle();
        }
    }

    private void measureJavaPeer(JavaPeerCluster.PeerType type, String signal, String name)
            throws IOException, InterruptedException {
        List<Double> detectionTimes = new ArrayList<>();
        try (var peers = new JavaPeerCluster(context, type, 3)) {
            peers.startAll();
            for (int i = 0; i < context.rounds(); i++) {
                RecordedProcess victim = peers.members().get(i % 3);
                List<RecordedProcess> survivors =
                        peers.members().stream().filter(each -> each != victim).toList();
                pauseRandomly();
                long begin = System.nanoTime();
                if (signal.equals("KILL")) {
                    victim.kill();
                } else {
                    victim.signal(signal);
                }
                detectionTimes.add(Wait.millis(begin, JavaPeerCluster.awaitRemoved(survivors, victim, begin)));
                peers.restart(i % 3);
            }
        }
        context.report().addPeerResult(name, "ms", type.label(), detectionTimes);
    }

    private void measureEtcd(EtcdCluster.Timing timing, String signal, String name)
            throws IOException, InterruptedException {
        List<Double> failoverTimes = new ArrayList<>();
        try (var etcd = new EtcdCluster(context, timing)) {
            etcd.startAll();
            for (int i = 0; i < context.rounds(); i++) {
                EtcdCluster.Member leader = etcd.leader();
                pauseRandomly();
                long begin = System.nanoTime();
                if (signal.equals("KILL")) {
                    leader.process().kill();
                } else {
                    leader.process().signal(signal);
                }
                failoverTimes.add(Wait.millis(begin, etcd.awaitNewLeader(leader, begin)));
                etcd.restart(leader);
            }
        }
        context.report().addPeerResult(name, "ms", timing.label(), failoverTimes);
    }
}
