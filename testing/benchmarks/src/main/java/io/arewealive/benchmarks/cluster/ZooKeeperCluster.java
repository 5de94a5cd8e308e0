package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.LoopbackPorts;
import io.arewealive.benchmarks.harness.RecordedProcess;
import io.arewealive.benchmarks.harness.Wait;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Three ZooKeeper servers in separate processes, and services that elect a leader with the leader latch of Curator. */
public final class ZooKeeperCluster implements LeaderCandidates.Launcher, AutoCloseable {

    /** The tick time. A session lasts two ticks, the minimum that a server grants. */
    public enum Timing {
        /** The tick time of the sample configuration that ZooKeeper ships. */
        DEFAULT("ZooKeeper", 2_000),
        /** A tenth of the default. The documentation does not specify a minimum. */
        TUNED("ZooKeeper tuned", 200);

        private final String label;
        private final int tickMillis;

        Timing(String label, int tickMillis) {
            this.label = label;
            this.tickMillis = tickMillis;
        }

        public String label() {
            return label;
        }
    }

    private final BenchmarkContext context;
    private final Timing timing;
    private final List<Integer> ports = new ArrayList<>();
    private final List<RecordedProcess> servers = new ArrayList<>();

    public ZooKeeperCluster(BenchmarkContext context, Timing timing) {
        this.context = context;
        this.timing = timing;
    }

    public void startAll() throws IOException {
        List<String> peers = new ArrayList<>();
        for (int i = 0; i < LeaderCandidates.SIZE; i++) {
            ports.add(LoopbackPorts.free());
            peers.add("127.0.0.1:" + LoopbackPorts.free() + ":" + LoopbackPorts.free());
        }
        for (int i = 0; i < LeaderCandidates.SIZE; i++) {
            servers.add(start(
                    "zookeeper-" + (i + 1),
                    "ZooKeeperPeer",
                    Integer.toString(i + 1),
                    Integer.toString(timing.tickMillis),
                    Integer.toString(ports.get(i)),
                    String.join(",", peers)));
        }
    }

    private RecordedProcess start(String name, String mainClass, String... args) throws IOException {
        List<String> command =
                JavaPeerCluster.javaCommand(context.options().peers() + "/*", JavaPeerCluster.PACKAGE + mainClass);
        command.addAll(List.of(args));
        return RecordedProcess.start(name, context.createDirectory("zookeeper"), command);
    }

    /** Starts a service that knows the addresses of all servers. */
    @Override
    public RecordedProcess start(int i) throws IOException {
        return start(i, 2 * timing.tickMillis);
    }

    /** The same with a session of two to twenty ticks. */
    public RecordedProcess start(int i, int sessionMillis) throws IOException {

        return start(
                "web-" + (i + 1), "CuratorCandidate", String.join(",", addresses()), Integer.toString(sessionMillis));
    }

    public List<String> addresses() {
        return ports.stream().map(port -> "127.0.0.1:" + port).toList();
    }

    /** Waits for a server whose mode is {@code leader} or {@code follower}, and returns its address. */
    public String awaitAddress(String mode) {
        return Wait.forValue("a ZooKeeper " + mode, Duration.ofMillis(200), () -> {
            for (int port : ports) {
                if (describe(port).contains("Mode: " + mode)) {
                    return Optional.of("127.0.0.1:" + port);
                }
            }
            return Optional.empty();
        });
    }

    private static String describe(int port) throws IOException {
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(5_000);
            socket.getOutputStream().write("srvr".getBytes(StandardCharsets.US_ASCII));
            return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
        }
    }

    @Override
    public void close() {
        servers.forEach(RecordedProcess::close);
    }
}
