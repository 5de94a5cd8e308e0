package io.arewealive.standalone.e2e;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.jmx.Server;
import io.arewealive.status.ClusterStatus;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Kills and suspends real servers while clients read and write through all of them, and asserts that the history of all clients is
 * linearizable.
 */
class LinearizableIT {

    private static final int KILLS = Integer.getInteger("test.kills", 10);
    private static final int FAULTS = Integer.getInteger("test.faults", 12);
    private static final int OPERATIONS = Integer.getInteger("test.operations", 3_000);

    private final long seed = Long.getLong("test.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final Map<Long, String> leaders = new ConcurrentHashMap<>();

    @TempDir
    private Path home;

    private Optional<LaunchedCluster> cluster = Optional.empty();
    private Optional<KvClients> clients = Optional.empty();
    private int kills;
    private int suspensions;

    @AfterEach
    void close() {
        clients.ifPresent(KvClients::close);
        cluster.ifPresent(LaunchedCluster::close);
    }

    @Test
    @Tag("long")
    @Tag("R1")
    @Tag("R2")
    @Tag("R12")
    void staysLinearizableThroughKillsAndSuspensions() throws Exception {
        start(3);
        killLeader();
        suspendLeader(Duration.ofMillis(1_500));
        killFollower();
        finish(500);
    }

    @Test
    @Tag("long")
    @Tag("R2")
    void keepsAcknowledgedWritesThroughManyLeaderKills() throws Exception {
        start(3);
        for (int i = 0; i < KILLS; i++) {
            killLeader();
        }
        finish(OPERATIONS);
    }

    @Test
    @Tag("long")
    void staysLinearizableWithThreeServersAndRandomFaults() throws Exception {
        start(3);
        injectRandomFaults();
    }

    @Test
    @Tag("long")
    void staysLinearizableWithFiveServersAndRandomFaults() throws Exception {
        start(5);
        injectRandomFaults();
    }

    private void injectRandomFaults() throws Exception {
        for (int round = 0; round < FAULTS || clients.orElseThrow().completed() < OPERATIONS; round++) {
            switch (random.nextInt(6)) {
                case 0, 1 -> killLeader();
                case 2 -> killFollower();
                case 3 -> suspendLeader(Duration.ofMillis(100 + random.nextInt(5_000)));
                case 4 -> suspendFollower(Duration.ofMillis(100 + random.nextInt(5_000)));
                default -> killAll();
            }
        }
        finish(OPERATIONS);
    }

    private void start(int size) {
        LaunchedCluster started = LaunchedCluster.of(home, size);
        cluster = Optional.of(started);
        clients = Optional.of(new KvClients(started, seed));
        progress(200);
    }

    private List<LaunchedServer> servers() {
        return cluster.orElseThrow().servers();
    }

    private void progress(int operations) {
        clients.orElseThrow().awaitOperations(operations);
    }

    private void killLeader() {
        kill(List.of(leader()), 40);
    }

    private void killFollower() {
        kill(List.of(follower()), 40);
    }

    private void killAll() {
        kill(servers(), 0);
    }

    /** Kills servers, waits for this many operations through the remaining ones, and restarts the killed ones. */
    private void kill(List<LaunchedServer> victims, int meanwhile) {
        victims.forEach(node -> ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly));
        victims.forEach(LaunchedServer::kill9);
        kills += victims.size();
        progress(meanwhile);
        victims.forEach(LaunchedServer::start);
        victims.forEach(LaunchedServer::awaitServing);
        progress(60);
    }

    private void suspendLeader(Duration time) throws IOException, InterruptedException {
        suspend(leader(), time);
    }

    private void suspendFollower(Duration time) throws IOException, InterruptedException {
        suspend(follower(), time);
    }

    private void suspend(LaunchedServer victim, Duration time) throws IOException, InterruptedException {
        long begun = System.nanoTime();
        victim.signal("STOP");
        suspensions++;
        try {
            progress(40);
            await("suspended for " + time).until(() -> System.nanoTime() - begun >= time.toNanos());
        } finally {
            victim.signal("CONT");
        }
        progress(60);
    }

    private LaunchedServer leader() {
        return await("a leader of seed " + seed)
                .atMost(LaunchedServer.LONGEST)
                .until(this::leaderNow, Optional::isPresent)
                .orElseThrow();
    }

    private LaunchedServer follower() {
        LaunchedServer leader = leader();
        List<LaunchedServer> others =
                servers().stream().filter(node -> !node.equals(leader)).toList();
        return others.get(random.nextInt(others.size()));
    }

    /** Returns the leader that most servers name, and asserts that no term has two. */
    private Optional<LaunchedServer> leaderNow() {
        Map<String, Integer> named = new ConcurrentHashMap<>();
        for (LaunchedServer node : servers()) {
            try (Server server = node.connect()) {
                ClusterStatus status = server.status();
                status.leader().ifPresent(name -> {
                    named.merge(name, 1, Integer::sum);
                    String other = leaders.putIfAbsent(status.term(), name);
                    assertTrue(other == null || other.equals(name), () -> "two leaders in term " + status.term());
                });
            } catch (RuntimeException e) {
                // the server is not ready yet
            }
        }
        return servers().stream()
                .filter(node -> named.getOrDefault(node.name(), 0) > servers().size() / 2)
                .findFirst();
    }

    private void finish(int operations) throws InterruptedException {
        if (clients.orElseThrow().completed() < operations) {
            progress(operations - clients.orElseThrow().completed());
        }
        cluster.orElseThrow().awaitAllOnline();
        progress(60);
        clients.orElseThrow()
                .finishAndCheck(servers().size() + " servers, " + kills + " kills, " + suspensions + " suspensions, "
                        + leaders.size() + " leaders");
    }
}
