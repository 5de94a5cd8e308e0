package io.arewealive.standalone.demo;

import io.arewealive.core.base.files.Directories;
import io.arewealive.core.base.files.FileModes;
import io.arewealive.jmx.RemoteAwaException;
import io.arewealive.jmx.Server;
import io.arewealive.snmp.Mib;
import io.arewealive.standalone.control.NoServerException;
import io.arewealive.standalone.control.Servers;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The servers of the demo in a temporary directory. Closing it stops all processes and deletes all files. */
public final class DemoCluster implements AutoCloseable {

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration STATUS_TIMEOUT = Duration.ofSeconds(1);
    private static final long POLL_MILLIS = 50;
    private static final long REPORT_POLL_MILLIS = 10;
    private static final long STOP_MILLIS = 6_000;
    private static final String SNMP_PASSWORD = "are-we-alive";

    private final Servers servers;
    private final LaunchCommand launch;
    private final Path directory;
    private final List<ServerProcess> processes = new ArrayList<>();
    private int httpPort;
    private int snmpPort;
    private volatile boolean closed;

    private DemoCluster(Servers servers, LaunchCommand launch, Path directory) {
        this.servers = servers;
        this.launch = launch;
        this.directory = directory;
    }

    /** Creates the directories of the servers {@code db-1}, {@code db-2}, …, without starting them. */
    public static DemoCluster create(Servers servers, LaunchCommand launch, int count) {
        try {
            var cluster = new DemoCluster(servers, launch, FileModes.createPrivateTempDirectory("awa-demo"));
            List<Integer> ports = freePorts(count + 1);
            for (int port : ports.subList(0, count)) {
                cluster.processes.add(
                        new ServerProcess("db-" + (cluster.processes.size() + 1), port, cluster.directory));
            }
            cluster.httpPort = ports.get(count);
            cluster.enableInterfaces();
            return cluster;
        } catch (IOException e) {
            throw new DemoException("cannot create a temporary directory for the demo: " + e, e);
        }
    }

    /** Enables HTTP and SNMP on the first server. Like the rest of the demo, both listen only on loopback. */
    private void enableInterfaces() throws IOException {
        try (var socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            snmpPort = socket.getLocalPort();
        }
        processes
                .get(0)
                .settings(Map.of(
                        "awa.http.port",
                        Integer.toString(httpPort),
                        "awa.snmp.enabled",
                        "true",
                        "awa.snmp.bind",
                        "127.0.0.1",
                        "awa.snmp.port",
                        Integer.toString(snmpPort),
                        "awa.snmp.users.demo.auth-password",
                        SNMP_PASSWORD,
                        "awa.snmp.users.demo.priv-password",
                        SNMP_PASSWORD));
    }

    /** Returns the task for which the servers compete. */
    public DemoTask task() {
        return new DemoTask(directory.resolve("reports"));
    }

    /** Waits for a report of the task that meets a condition. */
    public DemoTask.Report awaitReport(Duration atMost, Predicate<DemoTask.Report> condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (System.nanoTime() - deadline < 0) {
            requireOpen();
            Optional<DemoTask.Report> report = task().last().filter(condition);
            if (report.isPresent()) {
                return report.get();
            }
            Thread.sleep(REPORT_POLL_MILLIS);
        }
        throw new DemoException("no server ran the task within " + atMost.toSeconds() + " s\n" + logs());
    }

    /** Returns the address of the status page. */
    public String statusPage() {
        return "http://127.0.0.1:" + httpPort + "/";
    }

    /** Returns the command that shows the node table with the tools of Net-SNMP. */
    public String snmpwalk() {
        return "snmpwalk -v3 -l authPriv -u demo -a SHA-256 -A " + SNMP_PASSWORD + " -x AES -X " + SNMP_PASSWORD
                + " -m '' 127.0.0.1:" + snmpPort + " " + Mib.DEFAULT_ROOT + ".1.2";
    }

    /** Returns the names of the servers. */
    public List<String> names() {
        return processes.stream().map(ServerProcess::name).toList();
    }

    /** Returns the data directory of a server. */
    public Path data(String name) {
        return find(name).data();
    }

    /** Returns the process id of a server. */
    public long pid(String name) {
        return find(name).pid();
    }

    /**
     * Starts a server. The options decide whether the server bootstraps the cluster, joins it, or restarts as an
     * existing member.
     */
    public synchronized void start(String name, String... options) {
        requireOpen();
        try {
            find(name).start(launch, options);
        } catch (IOException e) {
            throw new DemoException("cannot start " + String.join(" ", launch.command()) + ": " + e, e);
        }
    }

    /** Returns the address through which other servers join. */
    public String address(String name) {
        return find(name).address();
    }

    /** Kills a server as {@code kill -9} does. */
    public synchronized void kill(String name) throws InterruptedException {
        find(name).kill();
    }

    /**
     * Polls the status of one server until it meets a condition.
     *
     * @param goal describes the condition, for the error message
     */
    public ClusterStatus await(String viewer, String goal, Duration atMost, Predicate<ClusterStatus> condition)
            throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        Optional<ClusterStatus> last = Optional.empty();
        String lastError = "no response yet";
        while (System.nanoTime() - deadline < 0) {
            requireAlive(viewer, goal);
            try (Server server = servers.of(data(viewer), RESPONSE_TIMEOUT)) {
                ClusterStatus status = server.refreshStatus(STATUS_TIMEOUT);
                if (condition.test(status)) {
                    return status;
                }
                last = Optional.of(status);
            } catch (NoServerException | RemoteAwaException e) {
                lastError = String.valueOf(e.getMessage());
            }
            Thread.sleep(POLL_MILLIS);
        }
        String seen = last.map(DemoCluster::states).orElse(lastError);
        throw new DemoException(goal + " did not happen within " + atMost.toSeconds() + " s; " + viewer + " reports: "
                + seen + "\n" + logs());
    }

    private void requireAlive(String name, String goal) {
        ServerProcess process = find(name);
        if (!process.isAlive()) {
            throw new DemoException(name + " exited while the demo was waiting for: " + goal + "\n" + logs());
        }
    }

    private static String states(ClusterStatus status) {
        return String.join(
                ", ",
                status.nodes().stream()
                        .map(node -> node.name() + " " + node.state().title())
                        .toList());
    }

    private String logs() {
        var text = new StringBuilder();
        for (ServerProcess process : processes) {
            text.append("--- last lines of ").append(process.name()).append('\n');
            process.tail().forEach(line -> text.append("    ").append(line).append('\n'));
        }
        return text.toString().stripTrailing();
    }

    private ServerProcess find(String name) {
        return processes.stream()
                .filter(process -> process.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private void requireOpen() {
        if (closed) {
            throw new DemoException("the demo was interrupted");
        }
    }

    /** Stops all servers and deletes the directory. Idempotent and thread-safe. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        processes.forEach(ServerProcess::stop);
        boolean interrupted = false;
        for (ServerProcess process : processes) {
            try {
                if (!process.awaitEnd(STOP_MILLIS)) {
                    process.kill();
                }
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        deleteDirectory();
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private void deleteDirectory() {
        try {
            Directories.delete(directory);
        } catch (IOException e) {
            throw new DemoException("cannot delete " + directory + ": " + e + "; delete it manually", e);
        }
    }

    /** Returns distinct ports that were free a moment ago. */
    private static List<Integer> freePorts(int count) throws IOException {
        List<ServerSocket> sockets = new ArrayList<>();
        try {
            for (int i = 0; i < count; i++) {
                sockets.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            }
            return sockets.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : sockets) {
                socket.close();
            }
        }
    }
}
