package io.arewealive.junit;

import static io.arewealive.junit.Waiting.awaiting;
import static io.arewealive.junit.Waiting.next;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.Awa;
import io.arewealive.failover.ClusterLock;
import io.arewealive.failover.Leadership;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

/** The tests share one cluster, and each repairs its faults. */
@Isolated("checks the threads of the JVM")
class AwaClusterIT {

    private static final Duration HOUR = Duration.ofHours(1);
    private static final List<Path> DIRECTORIES = new CopyOnWriteArrayList<>();
    private static final List<String> STARTS = new CopyOnWriteArrayList<>();

    /** Registered first, so that it runs after the cluster has been closed. */
    @Order(1)
    @RegisterExtension
    static final AfterAllCallback LEFTOVERS = context -> assertNothingIsLeft();

    @RegisterExtension
    static final AwaCluster CLUSTER = AwaCluster.of("a", "b", "c").onStart((name, awa) -> {
        STARTS.add(name + " with voters " + awa.status().voters());
        DIRECTORIES.add(directoryOf(awa));
    });

    @Test
    void applicationStartsWhenAllNodesVote() {
        assertEquals(
                List.of("a with voters [a, b, c]", "b with voters [a, b, c]", "c with voters [a, b, c]"),
                STARTS.subList(0, 3));
    }

    @Test
    void killedNodeReleasesNothingAndRestartsWithItsData() throws InterruptedException {
        Awa killed = CLUSTER.node("a");
        NodeId id = killed.id();
        assertTrue(killed.failover().tryLock("abandoned", HOUR).isPresent());
        Thread task = startLeaderTask(killed, "export");
        ClusterLock kept = CLUSTER.node("b").failover().tryLock("kept", HOUR).orElseThrow();

        CLUSTER.kill("a");
        assertEquals(NodeState.OFFLINE, stateOf("a", CLUSTER.node("b")));
        awaiting().until(() -> !task.isAlive());
        assertEquals(2, CLUSTER.nodes().size());
        assertThrows(IllegalStateException.class, () -> CLUSTER.node("a"));
        CLUSTER.advanceClock(Duration.ofMinutes(30));
        assertFalse(isFree("abandoned"));
        CLUSTER.advanceClock(Duration.ofMinutes(30));
        assertTrue(isFree("abandoned"));
        assertFalse(isFree("kept"));
        assertTrue(kept.isHeld());

        int starts = STARTS.size();
        assertEquals(id, CLUSTER.restart("a").id());
        assertEquals(NodeState.ONLINE, stateOf("a", CLUSTER.node("b")));
        assertEquals(starts + 1, STARTS.size());
    }

    @Test
    void stoppedNodeLeavesGracefully() {
        CLUSTER.stop("b");
        assertEquals(NodeState.LEFT, stateOf("b", CLUSTER.node("c")));

        CLUSTER.restart("b");
    }

    @Test
    void minorityLosesQuorumAndLeadershipUntilNetworkHeals() {
        List<Leadership> candidacies = CLUSTER.nodes().stream()
                .map(awa -> awa.failover().leadership("import"))
                .toList();
        String isolated = CLUSTER.awaitLeader("import");

        CLUSTER.partition(isolated);
        assertFalse(CLUSTER.node(isolated).status().quorum());
        String successor = CLUSTER.awaitLeader("import");
        assertNotEquals(isolated, successor);
        CLUSTER.node(successor).keyValue().setText("side", "majority").orElseThrow();

        CLUSTER.heal();
        assertEquals(Optional.of("majority"), CLUSTER.node(isolated).keyValue().getText("side"));
        candidacies.forEach(Leadership::close);
    }

    @Test
    void rejectsMisuse() {
        assertThrows(IllegalArgumentException.class, () -> AwaCluster.of(0));
        assertThrows(IllegalArgumentException.class, () -> AwaCluster.of("a", "a"));
        assertThrows(IllegalArgumentException.class, () -> CLUSTER.kill("d"));
        assertThrows(IllegalArgumentException.class, () -> CLUSTER.partition("a", "b", "c"));
        assertThrows(IllegalArgumentException.class, () -> CLUSTER.advanceClock(HOUR.negated()));
        assertThrows(IllegalStateException.class, () -> CLUSTER.restart("a"));
        assertThrows(IllegalStateException.class, () -> CLUSTER.onStart((name, awa) -> {}));
        assertThrows(IllegalStateException.class, () -> AwaCluster.of(1).node("node-1"));
    }

    @Test
    void rejectsCustomizerThatRenamesNode() {
        AwaCluster cluster = AwaCluster.of("b").customize((name, builder) -> builder.name("a"));

        var failure = assertThrows(IllegalStateException.class, () -> cluster.open("test"));
        cluster.close("test");

        assertTrue(failure.getMessage().contains("renamed b to a"), failure.getMessage());
    }

    private static void assertNothingIsLeft() {
        assertEquals(List.of(), DIRECTORIES.stream().filter(Files::exists).toList());
        assertEquals(
                List.of(),
                Thread.getAllStackTraces().keySet().stream()
                        .map(Thread::getName)
                        .filter(name -> name.startsWith("awa-"))
                        .toList());
    }

    private static boolean isFree(String lock) {
        return CLUSTER.node("c").failover().tryLock(lock, HOUR).isPresent();
    }

    private static Thread startLeaderTask(Awa awa, String leadership) throws InterruptedException {
        BlockingQueue<Thread> threads = new LinkedBlockingQueue<>();
        awa.failover().leadership(leadership).whileLeader(token -> {
            threads.add(Thread.currentThread());
            new CountDownLatch(1).await();
        });
        return next(threads);
    }

    /** Returns the directory that contains the data of all nodes. */
    private static Path directoryOf(Awa awa) {
        Path directory = awa.settings().effective().stream()
                .filter(setting -> setting.key().equals("awa.data"))
                .map(setting -> Path.of(setting.value()).getParent())
                .findFirst()
                .orElseThrow();
        assertTrue(Files.isDirectory(directory));
        return directory;
    }

    private static NodeState stateOf(String name, Awa viewer) {
        return viewer.status().nodes().stream()
                .filter(node -> node.name().equals(name))
                .map(NodeStatus::state)
                .findFirst()
                .orElseThrow();
    }
}
