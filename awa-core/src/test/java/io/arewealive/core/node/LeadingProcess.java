package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import io.arewealive.Awa;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.testkit.LoopbackOnly;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** A service in its own process that is a candidate for the leadership "report" and prints when it becomes the leader. */
final class LeadingProcess implements AutoCloseable {

    /** So long that another service takes over in time only if the end of the leader's process is reported. */
    private static final String LEASE = "30s";

    private static final String LEADS_PREFIX = "service leads: ";
    private static final String SETTLED = "service: settled";

    private final Process process;
    private final BlockingQueue<String> settled = new LinkedBlockingQueue<>();

    /**
     * The report of a service that it became the leader.
     *
     * @param nanos when this process received it
     * @param reasons the reasons of the election, as the cluster stores them
     */
    record LeaderReport(String name, long nanos, String reasons) {}

    private LeadingProcess(Process process) {
        this.process = process;
    }

    /** Options of a service. It joins through {@code joinPort}, or starts a new cluster if that is its own port. */
    record Start(Path directory, Optional<Path> keys, String profile, int port, int joinPort) {}

    static LeadingProcess start(String name, Start start, BlockingQueue<LeaderReport> reports) throws IOException {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx64m",
                "-cp",
                System.getProperty("java.class.path"),
                LeadingProcess.class.getName(),
                name,
                start.directory().toString(),
                start.keys().map(Path::toString).orElse(""),
                start.profile(),
                Integer.toString(start.port()),
                Integer.toString(start.joinPort()));
        Process process = new ProcessBuilder(LoopbackOnly.confine(command))
                .redirectErrorStream(true)
                .start();
        var service = new LeadingProcess(process);
        var reader = new Thread(() -> service.read(name, reports), "output of " + name);
        reader.setDaemon(true);
        reader.start();
        return service;
    }

    private void read(String name, BlockingQueue<LeaderReport> reports) {
        try (BufferedReader out = process.inputReader(UTF_8)) {
            for (String line = out.readLine(); line != null; line = out.readLine()) {
                if (line.startsWith(LEADS_PREFIX)) {
                    reports.add(new LeaderReport(name, System.nanoTime(), line.substring(LEADS_PREFIX.length())));
                } else if (line.equals(SETTLED)) {
                    settled.add(line);
                }
            }
        } catch (IOException e) {
            // the process was killed
        }
    }

    /** Waits until this service reports three online nodes that are all candidates. */
    void awaitSettled() throws IOException, InterruptedException {
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        assertNotNull(settled.poll(2, MINUTES), "not settled");
    }

    /** Kills the process with {@code kill -9} and returns the time. */
    long kill() {
        long now = System.nanoTime();
        process.destroyForcibly();
        return now;
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }

    /** Arguments: name, directory, directory of the keys or nothing, profile, port, port to join. The process ends with its standard input. */
    public static void main(String[] args) throws IOException {
        try (var cluster = new TestCluster(Path.of(args[1]), Transport.TCP)) {
            if (!args[2].isEmpty()) {
                cluster.with("awa.security.keystore", args[2]);
            }
            cluster.with("awa.profile", args[3]).with("awa.lease", LEASE).with("awa.master", "false");
            int port = Integer.parseInt(args[4]);
            int joinPort = Integer.parseInt(args[5]);
            Awa awa = cluster.start(args[0], port, port == joinPort, joinPort);
            awa.failover().leadership("report").addListener((isLeader, token) -> {
                if (isLeader) {
                    System.out.println(
                            LEADS_PREFIX + awa.status().leaderships().get(0).reasons());
                }
            });
            while (System.in.read() >= 0) {
                awaiting().until(() -> isSettled(awa.status()));
                System.out.println(SETTLED);
            }
        }
    }

    private static boolean isSettled(ClusterStatus status) {
        return status.quorum()
                && status.nodes().stream()
                                .filter(node -> node.state() == NodeState.ONLINE)
                                .count()
                        == 3
                && status.leaderships().get(0).candidates().size() == 3;
    }
}
