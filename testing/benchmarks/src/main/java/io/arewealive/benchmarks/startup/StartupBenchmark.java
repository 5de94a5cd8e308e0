package io.arewealive.benchmarks.startup;

import io.arewealive.benchmarks.cluster.AwaCluster;
import io.arewealive.benchmarks.cluster.AwaServerProcess;
import io.arewealive.benchmarks.cluster.JavaPeerCluster;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.CpuMonitor;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.MeasurementNames;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Measures the time from the start of a process until it serves requests, for AWA, Hazelcast and the {@link StartupFloor}. */
public final class StartupBenchmark {

    private final BenchmarkContext context;

    public StartupBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        List<Double> jvm = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            try (var cluster = AwaCluster.onLoopback(context, "default", 1)) {
                jvm.add(cluster.first().measureJvmStart());
            }
        }
        context.report().addResult(MeasurementNames.JVM_START, "ms", "-", jvm);
        for (String profile : context.profiles()) {
            List<Double> times = new ArrayList<>();
            for (int i = 0; i < context.rounds(); i++) {
                try (var cluster = AwaCluster.onLoopback(context, profile, 1)) {
                    long begin = System.nanoTime();
                    cluster.first().start("--first");
                    times.add(Wait.millis(begin, AwaCluster.awaitOnline(cluster.first())));
                }
            }
            context.report().addResult(MeasurementNames.START, "ms", profile, times);
            measureRestarts(profile);
        }
        context.measurePeer(MeasurementNames.FLOOR, () -> new StartupFloor(context).measure());
        context.measurePeer("Hazelcast", this::measureHazelcast);
    }

    /** Kills the Raft leader and a follower in turn. */
    private void measureRestarts(String profile) throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        try (var cluster = AwaCluster.onLoopback(context, profile, 3)) {
            cluster.start("--first");
            for (int i = 0; i < context.rounds() * 2; i++) {
                AwaServerProcess victim = i % 2 == 0
                        ? cluster.leader()
                        : cluster.serversExcept(cluster.leader()).get(0);
                victim.kill();
                victim.awaitExit();
                CpuMonitor.awaitIdle();
                long begin = System.nanoTime();
                victim.start();
                times.add(Wait.millis(begin, AwaCluster.awaitOnline(victim)));
                cluster.awaitHealthy();
            }
        }
        context.report().addResult(MeasurementNames.RESTART, "ms", profile, times);
    }

    private void measureHazelcast() throws IOException, InterruptedException {
        List<Double> times = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            try (var peers = new JavaPeerCluster(context, JavaPeerCluster.HAZELCAST, 1)) {
                RecordedProcess peer = peers.start(0);
                times.add(Wait.millis(peer.startNanos(), peers.awaitReady(peer)));
            }
        }
        context.report().addPeerResult(MeasurementNames.START, "ms", JavaPeerCluster.HAZELCAST.label(), times);
    }
}
