package io.arewealive.benchmarks.cluster;

import io.arewealive.benchmarks.harness.BenchmarkContext;
import io.arewealive.benchmarks.harness.NetworkNamespaces;
import io.arewealive.benchmarks.harness.Wait;
import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** A cluster of AWA servers in separate processes, observed over JMX: waits for a notification, then reads the status. */
public final class AwaCluster implements AutoCloseable {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(3);
    private static final Duration HEALTH_POLL_INTERVAL = Duration.ofMillis(50);

    /** Beyond this number, a cluster cannot grow on one machine with the normal times of failure detection. */
    private static final int SERVERS_PER_CORE = 10;

    private static final long SETTLE_MILLIS_PER_SERVER = 500;
    private static final String BEAT = "awa.liveness.beat";
    private static final String SUSPECT = "awa.liveness.suspect";
    private static final int VOTERS = 3;

    private final boolean tls;
    private final List<AwaServerProcess> servers;

    AwaCluster(BenchmarkContext context, List<AwaServerProcess> servers) {
        this.tls = context.options().tls();
        this.servers = List.copyOf(servers);
    }

    public static AwaCluster onLoopback(BenchmarkContext context, String profile, int size) throws IOException {
        Path directory = context.createDirectory("awa");
        List<AwaServerProcess> servers = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            servers.add(AwaServerProcess.onLoopback(context, directory, "db-" + i, profile));
        }
        return new AwaCluster(context, servers);
    }

    /**
     * Creates servers that each have an address of the network. They cannot be observed over JMX. Observers get a lower priority: on hosts of their
     * own, they would not take the cores from the voters whenever all of them apply an entry.
     */
    public static AwaCluster inNamespaces(BenchmarkContext context, String profile, int size, NetworkNamespaces network)
            throws IOException {
        Path directory = context.createDirectory("awa");
        List<AwaServerProcess> servers = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            List<String> prefix = new ArrayList<>(network.commandPrefix(i));
            if (i >= VOTERS) {
                prefix.addAll(List.of("nice", "-n", "15"));
            }
            servers.add(AwaServerProcess.inNamespace(
                    prefix, context, directory, "db-" + (i + 1), profile, NetworkNamespaces.address(i)));
        }
        return new AwaCluster(context, servers);
    }

    public List<AwaServerProcess> servers() {
        return servers;
    }

    public AwaServerProcess first() {
        return servers.get(0);
    }

    /** Starts the processes, one for each core at a time, and returns after the last start. */
    public void launch(String... options) throws IOException, InterruptedException {
        first().start(options);
        first().awaitServing();
        int cores = Runtime.getRuntime().availableProcessors();
        boolean isCrowded = servers.size() > SERVERS_PER_CORE * cores;
        if (isCrowded) {
            slowDownFailureDetection();
        }
        int last = servers.size() - 1;
        for (int i = 1; i <= last; i++) {
            if (isCrowded && i == last) {
                servers.get(i - 1).awaitJoined();
                restoreFailureDetection();
            } else if (i > 1 && (i - 1) % cores == 0) {
                servers.get(i - 1).awaitJoined(); // a start keeps a core busy for seconds
            }
            servers.get(i).start("--join", first().address());
        }
    }

    /** With each start, all servers need the same cores for seconds. That would cause false alarms, and each of those needs all servers again. */
    private void slowDownFailureDetection() throws IOException, InterruptedException {
        first().run("config", "set", SUSPECT, "20s");
        first().run("config", "set", BEAT, "1s");
    }

    /** All servers must send heartbeats at the normal rate, and be warmed up for it, before their silence counts as usual. */
    private void restoreFailureDetection() throws IOException, InterruptedException {
        Thread.sleep(SETTLE_MILLIS_PER_SERVER * servers.size());
        first().run("config", "set", BEAT, "");
        Thread.sleep(SETTLE_MILLIS_PER_SERVER * servers.size());
        first().run("config", "set", SUSPECT, "");
        Thread.sleep(SETTLE_MILLIS_PER_SERVER * servers.size());
    }

    /** Starts the first server with these options and joins all others to it. */
    public void start(String... options) throws IOException, InterruptedException {
        launch(options);
        for (AwaServerProcess server : servers) {
            server.connect();
        }
        awaitHealthy();
        if (tls && !first().remote().status().security().equals("tls")) {
            throw new IllegalStateException("--tls=on, but the status reports the security "
                    + first().remote().status().security());
        }
    }

    /**
     * Waits until all servers report a healthy cluster. Warnings are ignored, because a node that is killed repeatedly counts as flapping.
     */
    public void awaitHealthy() {
        for (AwaServerProcess server : servers) {
            Wait.until(
                    "a healthy cluster, reported by " + server.name(),
                    HEALTH_POLL_INTERVAL,
                    () -> isHealthy(server.remote().status()));
        }
    }

    private boolean isHealthy(ClusterStatus status) {
        return status.summary().online() == servers.size()
                && status.nodes().size() == servers.size()
                && status.voters().size() == Math.min(VOTERS, servers.size())
                && status.quorum()
                && status.synced()
                && status.severity() != Severity.CRITICAL
                && status.nodes().stream().allMatch(node -> node.lag().orElse(1) == 0);
    }

    public AwaServerProcess leader() {
        String name = first().remote().status().leader().orElseThrow();
        return servers.stream()
                .filter(server -> server.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public List<AwaServerProcess> serversExcept(AwaServerProcess excluded) {
        return servers.stream().filter(server -> server != excluded).toList();
    }

    /** Waits until a server that was just started reports itself online, synced and with a quorum. Returns the time. */
    public static long awaitOnline(AwaServerProcess server) throws IOException {
        server.connect();
        return Wait.until(server.name() + " online", POLL_INTERVAL, () -> {
            ClusterStatus status = server.remote().status();
            return status.synced()
                    && status.quorum()
                    && hasState(server.name(), NodeState.ONLINE).test(status);
        });
    }

    /** Waits until all observers report a node offline, in a notification and in their status. Returns the time. */
    public static long awaitOffline(List<AwaServerProcess> observers, String victim, long since)
            throws InterruptedException {
        return awaitReported(observers, since, reports(victim, NodeState.OFFLINE), hasState(victim, NodeState.OFFLINE));
    }

    /** Waits until all observers report a new leader, in a notification and in their status. Returns the time. */
    public static long awaitNewLeader(List<AwaServerProcess> observers, String oldLeader, long since)
            throws InterruptedException {
        return awaitReported(
                observers,
                since,
                event -> event.type() == EventType.LEADER && hasNewLeader(oldLeader, event),
                status -> status.quorum()
                        && status.leader()
                                .filter(name -> !name.equals(oldLeader))
                                .isPresent());
    }

    private static boolean hasNewLeader(String oldLeader, Event event) {
        String leader = event.details().getOrDefault("leader", "");
        return !leader.isEmpty() && !leader.equals(oldLeader);
    }

    private static long awaitReported(
            List<AwaServerProcess> observers,
            long since,
            Predicate<Event> eventFilter,
            Predicate<ClusterStatus> condition)
            throws InterruptedException {
        long last = since;
        for (AwaServerProcess server : observers) {
            long reportedNanos = server.eventRecorder().await(since, eventFilter);
            if (!condition.test(server.remote()
                    .status())) { // if the notification arrives before the status changes, the status counts
                reportedNanos = Wait.until(
                        server.name() + " returning the status that it reported",
                        POLL_INTERVAL,
                        () -> condition.test(server.remote().status()));
            }
            last = Math.max(last, reportedNanos);
        }
        return last;
    }

    /** Matches the events by which a server reports that it has observed this state of a node. */
    public static Predicate<Event> reports(String node, NodeState state) {
        return reports(state).and(event -> event.subject().equals(node));
    }

    public static Predicate<Event> reports(NodeState state) {
        return event -> event.type() == EventType.NODE_STATUS
                && event.details().getOrDefault("to", "").equals(state.word());
    }

    public static Predicate<ClusterStatus> hasState(String node, NodeState state) {
        return status -> status.nodes().stream().anyMatch(each -> each.name().equals(node) && each.state() == state);
    }

    @Override
    public void close() {
        servers.forEach(AwaServerProcess::close);
    }
}
