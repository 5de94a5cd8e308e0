package io.arewealive.core.node;

import static io.arewealive.core.node.TestCluster.awaiting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.command.Outcome;
import io.arewealive.config.ConfigException;
import io.arewealive.core.base.files.Directories;
import io.arewealive.core.network.setup.ChannelOptions.Transport;
import io.arewealive.node.ChangesSince;
import io.arewealive.node.NodeChange;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class ClusterIT {

    @TempDir
    Path directory;

    @Test
    @Tag("A7")
    @Tag("A11")
    @Tag("long")
    void appliesConcurrentWritesInOneOrderOnAllNodes() throws Exception {
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withDatabases().startAll(17_900, "a", "b", "c")) {
            long before = cluster.node("a").nodes().version();
            int writers = 30;
            var barrier = new CyclicBarrier(writers);
            var pool = Executors.newFixedThreadPool(writers);
            List<Future<List<Long>>> versions = new ArrayList<>();
            for (int writer = 0; writer < writers; writer++) {
                versions.add(pool.submit(writes(cluster, writer, barrier, 1_000 / writers + 1)));
            }

            List<Long> all = new ArrayList<>();
            for (Future<List<Long>> each : versions) {
                all.addAll(each.get());
            }
            pool.shutdown();

            assertEquals(
                    LongStream.rangeClosed(before + 1, before + all.size())
                            .boxed()
                            .toList(),
                    all.stream().sorted().toList());
            cluster.awaitConverged("a", "b", "c");
            List<NodeChange> changes = changes(cluster, "a");
            assertEquals(changes, changes(cluster, "b"));
            assertEquals(changes, changes(cluster, "c"));
            cluster.node("a").close();
            rejoinAfterDataLossDespiteOptionFirst(cluster);
        }
    }

    /** Simulates a service unit that always passes --first. The node learns of its cluster because the others connect to its address. */
    private static void rejoinAfterDataLossDespiteOptionFirst(TestCluster cluster) throws Exception {
        Directories.delete(cluster.directoryOf("a"));
        Awa wiped = cluster.start("a", 17_900, true, 0);
        awaiting().until(() -> wiped.refusal().isPresent());
        String why = wiped.refusal().orElseThrow();
        assertTrue(why.matches(".*already exists at 127\\.0\\.0\\.1:1790[12], .*"), why);
        wiped.close();

        cluster.with("awa.node.replace", "true").start("a", 17_900, false, 17_901);
        cluster.awaitConverged("a", "b", "c");
    }

    private static Callable<List<Long>> writes(TestCluster cluster, int writer, CyclicBarrier barrier, int count) {
        var table = cluster.node(List.of("a", "b", "c").get(writer % 3)).nodes();
        return () -> {
            List<Long> versions = new ArrayList<>();
            barrier.await();
            for (int i = 0; i < count; i++) {
                Outcome outcome = table.add(
                        table.newCommandId(), "w" + writer + "-" + i, "127.1.0.1", 7800, Duration.ofSeconds(30));
                versions.add(assertInstanceOf(Outcome.Done.class, outcome).number());
            }
            return versions;
        };
    }

    private static List<NodeChange> changes(TestCluster cluster, String name) {
        var since = cluster.node(name).nodes().changesSince(0, 100_000);
        return assertInstanceOf(ChangesSince.Changes.class, since).changes();
    }

    @Test
    void reportsSettingThatDiffersFromCluster() {
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withDatabases().startAll(17_925, "a")) {
            Awa other = cluster.with("awa.notify.hold", "1m").start("b", 17_926, false, 17_925);

            awaiting()
                    .until(() -> other.status().problems().stream()
                            .map(Problem::message)
                            .toList()
                            .contains("awa.notify.hold is 1m in this node's configuration and 5s in the cluster,"
                                    + " which takes precedence"));
        }
    }

    @Test
    @Tag("A12")
    @Tag("A8")
    void minorityRejectsWritesAndConvergesAfterPartition() {
        try (var cluster =
                new TestCluster(directory, Transport.TCP).withDatabases().startAll(17_910, "a", "b", "c")) {
            awaiting()
                    .until(() -> cluster.node("c").status().voters().size() == 3
                            && cluster.sees("c", "a", NodeState.ONLINE)
                            && cluster.sees(
                                    "c", "b", NodeState.ONLINE)); // a node that never sent a heartbeat cannot be lost
            var minority = cluster.node("c");
            cluster.cuts.cut(minority.id());
            awaiting()
                    .until(() -> cluster.sees("c", "a", NodeState.OFFLINE)
                            && cluster.sees("c", "b", NodeState.OFFLINE)
                            && !minority.status().quorum());

            var refused = minority.nodes().add(minority.nodes().newCommandId(), "lost", "h", 1, Duration.ofSeconds(5));

            assertInstanceOf(Outcome.NoQuorum.class, refused);
            ClusterStatus status = minority.refreshStatus(Duration.ofSeconds(1));
            assertEquals("unreachable", cluster.seen("c", "a").reason());
            assertEquals(3, status.nodes().size());
            assertTrue(status.problems().stream().anyMatch(p -> p.message().contains("no quorum")), status + "");
            awaiting().until(() -> cluster.node("a").nodes().add("kept", "h", 1) instanceof Outcome.Done);
            for (int i = 0; i < 100; i++) {
                assertInstanceOf(Outcome.Done.class, cluster.node("b").nodes().add("kept" + i, "h", 1));
            }

            cluster.cuts.heal();

            cluster.awaitConverged("a", "b", "c");
            assertTrue(minority.nodes().find("kept99").isPresent());
            assertTrue(minority.nodes().find("lost").isEmpty());
            awaiting().until(() -> minority.status().synced());
        }
    }

    @Test
    void requiresKeysForReachableAddress() {
        var cluster = new TestCluster(directory, Transport.TCP).with("awa.bind", "0.0.0.0");

        var refused = assertThrows(ConfigException.class, () -> cluster.start("a", 18_430, true, 0));

        assertTrue(String.valueOf(refused.getMessage()).contains("awa.security.insecure=true"), refused.getMessage());
    }

    private static String states(ClusterStatus status) {
        return status.nodes().stream()
                .map(node -> node.name() + " " + node.state() + " " + node.reason() + " " + node.lastSeen())
                .toList()
                .toString();
    }

    @Test
    @Tag("A15")
    @Tag("long")
    void reportsThreeIsolatedNodesOf20InTime() {
        try (var cluster = new TestCluster(directory, Transport.SHARED_LOOPBACK)) {
            String[] names = new String[20];
            for (int i = 0; i < names.length; i++) {
                names[i] = String.format("n%02d", i);
            }
            cluster.startAll(17_920, names);
            awaiting().until(() -> cluster.node("n00").status().summary().online() == 20);
            awaiting().until(() -> cluster.node("n00").status().voters().size() == 3);
            Duration timeout = Duration.ofSeconds(2);
            for (int i = 17; i < 20; i++) {
                cluster.cuts.cut(cluster.node(names[i]).id());
            }

            ClusterStatus status;
            Duration took;
            do { // a node that was paused itself waits longer before it reports others
                long begin = System.nanoTime();
                status = cluster.node("n00").refreshStatus(timeout);
                took = Duration.ofNanos(System.nanoTime() - begin);
            } while (status.nodes().get(0).reason().startsWith("paused"));

            assertEquals(17, status.summary().online(), states(status));
            assertEquals(3, status.summary().offline(), states(status));
            assertEquals(
                    List.of("unreachable", "unreachable", "unreachable"),
                    status.nodes().subList(17, 20).stream().map(n -> n.reason()).toList());
            assertTrue(took.compareTo(timeout.plusSeconds(30)) < 0, "took " + took);
        }
    }
}
