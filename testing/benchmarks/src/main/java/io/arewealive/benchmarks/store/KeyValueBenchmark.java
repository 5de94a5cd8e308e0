package io.arewealive.benchmarks.store;

import io.arewealive.benchmarks.cluster.CommandProcess;
import io.arewealive.benchmarks.cluster.EtcdCluster;
import io.arewealive.benchmarks.cluster.KeyValueNode;
import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoadResult;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.benchmarks.report.BenchmarkEnvironment;
import io.arewealive.benchmarks.report.MeasurementNames;
import io.arewealive.benchmarks.report.Rounds;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures writes of 64 bytes to a cluster of three processes that sync them to disk, and linearizable reads. Compares AWA, embedded in
 * three services, with its Raft implementation alone and with etcd.
 */
public final class KeyValueBenchmark {

    private static final int CLIENTS = 64;
    private static final int WARM_UP = 300_000;
    private static final int OPERATIONS = 200_000;
    private static final int SINGLE_CLIENT_OPERATIONS = 5_000;
    private static final int MILLION = 1_000_000;
    private static final int MILLIONS = 10;
    private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

    private final BenchmarkContext context;

    public KeyValueBenchmark(BenchmarkContext context) {
        this.context = context;
    }

    public void measure() throws IOException, InterruptedException {
        for (boolean tls : context.options().tls() ? List.of(false, true) : List.of(false)) {
            withCluster(tls, (leader, follower) -> measure(tls ? "tls" : "no tls", leader, follower));
        }
        context.measurePeer("engine alone", this::measureRaft);
        context.measurePeer("etcd", this::measureEtcd);
    }

    /** Measures the memory of the Raft leader, which also runs the clients, after each of ten million writes. */
    public void measureMemory() throws IOException, InterruptedException {
        boolean tls = context.options().tls();
        withCluster(tls, (leader, follower) -> {
            var rounds = new Rounds();
            for (int millions = 1; millions <= MILLIONS; millions++) {
                leader.runLoad("write", CLIENTS, MILLION);
                rounds.add(
                        MeasurementNames.WRITE_MEMORY + millions,
                        "MiB",
                        BenchmarkEnvironment.residentMebibytes(leader.pid()));
                rounds.add(MeasurementNames.WRITE_HEAP + millions, "MiB", Double.parseDouble(leader.execute("heap")));
            }
            rounds.report(context.report(), tls ? "tls" : "no tls");
        });
    }

    private interface ClusterTask {
        void run(CommandProcess leader, CommandProcess follower) throws IOException, InterruptedException;
    }

    private void withCluster(boolean tls, ClusterTask task) throws IOException, InterruptedException {
        List<CommandProcess> nodes = new ArrayList<>();
        try {
            String seedAddress = "";
            for (int i = 1; i <= 3; i++) {
                int port = LoopbackPorts.free();
                nodes.add(CommandProcess.start(
                        context,
                        KeyValueNode.class,
                        "n" + i,
                        Integer.toString(port),
                        context.createDirectory("kv").toString(),
                        tls ? context.keys().directory().orElseThrow().toString() : "-",
                        seedAddress.isEmpty() ? "first" : seedAddress));
                seedAddress = seedAddress.isEmpty() ? "127.0.0.1:" + port : seedAddress;
            }
            Wait.until(
                    "three voters",
                    POLL_INTERVAL,
                    () -> nodes.get(0).execute("voters").equals("3"));
            String leaderName = nodes.get(0).execute("leader");
            CommandProcess leader = nodes.get(Integer.parseInt(leaderName.substring(1)) - 1);
            CommandProcess follower = nodes.get(leaderName.equals("n1") ? 1 : 0);
            task.run(leader, follower);
        } finally {
            nodes.forEach(CommandProcess::close);
        }
    }

    private void measure(String security, CommandProcess leader, CommandProcess follower)
            throws IOException, InterruptedException {
        leader.runLoad("write", CLIENTS, WARM_UP);
        follower.runLoad("write", CLIENTS, WARM_UP / 2);
        List<Double> singleClientRates = new ArrayList<>();
        List<Double> singleClientMedians = new ArrayList<>();
        List<Double> manyClientRates = new ArrayList<>();
        List<Double> followerRates = new ArrayList<>();
        List<Double> readRates = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            LoadResult singleClient = leader.runLoad("write", 1, SINGLE_CLIENT_OPERATIONS);
            singleClientRates.add(singleClient.throughput());
            singleClientMedians.add(singleClient.median());
            manyClientRates.add(leader.runLoad("write", CLIENTS, OPERATIONS).throughput());
            followerRates.add(follower.runLoad("write", CLIENTS, OPERATIONS).throughput());
            readRates.add(leader.runLoad("read", CLIENTS, OPERATIONS).throughput());
        }

        context.report().addResult(MeasurementNames.WRITE_1_CLIENT, "a second", security, singleClientRates);
        context.report().addResult(MeasurementNames.WRITE_LATENCY, "ms", security, singleClientMedians);
        context.report().addResult(MeasurementNames.WRITE_64_CLIENTS, "a second", security, manyClientRates);
        context.report().addResult(MeasurementNames.WRITE_64_CLIENTS_FOLLOWER, "a second", security, followerRates);
        context.report().addResult(MeasurementNames.READ_64_CLIENTS, "a second", security, readRates);
    }

    private void measureRaft() throws IOException, InterruptedException {
        List<CommandProcess> nodes = new ArrayList<>();
        String ports = LoopbackPorts.free() + "," + LoopbackPorts.free() + "," + LoopbackPorts.free();
        try {
            for (int i = 0; i < 3; i++) {
                nodes.add(CommandProcess.start(
                        context,
                        RaftNode.class,
                        Integer.toString(i),
                        ports,
                        context.createDirectory("engine").toString()));
            }
            CommandProcess leader = nodes.get(Wait.forValue("a Raft leader", POLL_INTERVAL, () -> {
                for (int i = 0; i < 3; i++) {
                    if (nodes.get(i).execute("leads").equals("true")) {
                        return java.util.Optional.of(i);
                    }
                }
                return java.util.Optional.empty();
            }));
            measurePeerLoad("engine alone", leader::runLoad, WARM_UP, OPERATIONS);
        } finally {
            nodes.forEach(CommandProcess::close);
        }
    }

    private void measurePeerLoad(String label, LoadTarget target, int warmUp, int operations)
            throws IOException, InterruptedException {
        target.runLoad("write", CLIENTS, warmUp);
        List<Double> singleClientRates = new ArrayList<>();
        List<Double> singleClientMedians = new ArrayList<>();
        List<Double> manyClientRates = new ArrayList<>();
        for (int i = 0; i < context.rounds(); i++) {
            LoadResult singleClient = target.runLoad("write", 1, SINGLE_CLIENT_OPERATIONS);
            singleClientRates.add(singleClient.throughput());
            singleClientMedians.add(singleClient.median());
            manyClientRates.add(target.runLoad("write", CLIENTS, operations).throughput());
        }
        context.report().addPeerResult(MeasurementNames.WRITE_1_CLIENT, "a second", label, singleClientRates);
        context.report().addPeerResult(MeasurementNames.WRITE_LATENCY, "ms", label, singleClientMedians);
        context.report().addPeerResult(MeasurementNames.WRITE_64_CLIENTS, "a second", label, manyClientRates);
    }

    private void measureEtcd() throws IOException, InterruptedException {
        try (var etcd = new EtcdCluster(context, EtcdCluster.Timing.DEFAULT)) {
            etcd.startAll();
            measurePeerLoad(
                    EtcdCluster.Timing.DEFAULT.label(),
                    (operation, clients, count) -> etcd.measureWrites(clients, count, CommandProcess.KEYS),
                    10_000,
                    20_000);
        }
    }

    /** A cluster member that can run a load test. */
    private interface LoadTarget {
        LoadResult runLoad(String operation, int clients, int count) throws IOException, InterruptedException;
    }
}
