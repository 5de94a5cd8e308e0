package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.id;
import static io.arewealive.core.simulation.LocalCluster.node;
import static io.arewealive.core.simulation.LocalCluster.witness;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.status.NodeStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Role;
import io.arewealive.status.Severity;
import io.arewealive.testkit.Effort;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The selection of voters, the durability of edits with two nodes, and the hints about missing redundancy. */
class VoterSelectionTest {

    private final LocalCluster cluster = new LocalCluster(1);

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    @Tag("C4")
    void twoNodesAndWitnessSurviveTheLossOfAnyOne(int victim) {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(witness(3), false);
        awaitVoters(1, "n1", "n2", "w3");
        assertEquals(Role.WITNESS, role(1, 3));
        assertEquals(List.of(), hints(1));

        cluster.kill(victim);

        int survivor = victim == 1 ? 2 : 1;
        assertInstanceOf(Done.class, cluster.client.editAndWait(survivor, new TableEdit.Add(node(9))));
        awaitFullLeader(survivor);
    }

    @Test
    @Tag("slow")
    void thirdNodeReplacesWitnessAsVoterWhileItIsThere() {
        cluster.start(1, true);
        cluster.start(2, false);
        cluster.start(witness(3), false);
        awaitVoters(1, "n1", "n2", "w3");

        cluster.start(4, false);

        awaitVoters(1, "n1", "n2", "n4");
        assertEquals(Role.OBSERVER, role(1, 3));
        cluster.stop(4);
        cluster.run(Duration.ofSeconds(50));
        awaitVoters(1, "n1", "n2", "n4"); // the node may return soon
        cluster.run(Duration.ofSeconds(10));
        awaitVoters(1, "n1", "n2", "w3");
    }

    @Test
    @Tag("slow")
    void witnessThatBootstrapsYieldsToTheFirstFullNode() {
        cluster.start(witness(3), true);
        cluster.settle(Duration.ofSeconds(2), 3);
        cluster.start(1, false);

        awaitVoters(1, "n1");
        awaitFullLeader(1);
        cluster.start(2, false);

        awaitVoters(1, "n1", "n2", "w3");
        awaitFullLeader(1);
        cluster.run(Duration.ofSeconds(5));
        assertTrue(cluster.host(1).snapshot().status().leader().orElseThrow().startsWith("n"));
    }

    @Test
    @Tag("C4")
    void twoNodesReportConsequencesOfEachLossAsInfo() {
        startPair();

        for (int viewer = 1; viewer <= 2; viewer++) {
            List<Problem> problems = cluster.host(viewer).snapshot().status().problems();
            assertEquals(
                    List.of(new Problem(
                            ProblemCode.NO_REDUNDANCY,
                            Severity.INFO,
                            "cluster",
                            "losing n1 would block writes until it is back; losing n2 would leave a single"
                                    + " copy of new data",
                            "set awa.tie-breaker on both nodes to a shared database or directory, or add a witness on a third"
                                    + " host: awa server --witness --join 127.0.0.1:780" + viewer)),
                    problems);
        }
        cluster.start(witness(3), false);
        awaitVoters(2, "n1", "n2", "w3");
        assertEquals(List.of(), cluster.host(2).snapshot().status().problems());
    }

    @Test
    void threeVotersReportWhoseLossWouldStopWrites() {
        startThree();
        assertEquals(List.of(), hints(1));

        cluster.kill(3);
        cluster.run(Duration.ofSeconds(1));

        assertEquals(List.of("no redundancy: voter n3 is offline, so losing n1 or n2 would block writes"), hints(1));
    }

    @Test
    void singleNodeReportsConsequencesOfItsLoss() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);

        assertEquals(
                List.of(
                        "n1 is the only node: losing it would block writes, and no other node has the data; it listens on"
                                + " loopback, where other hosts cannot reach it"),
                hints(1));
        assertEquals(1, copies(cluster.client.editAndWait(1, new TableEdit.Add(node(9)))));
    }

    @Test
    @Tag("slow")
    void acknowledgedEditIsOnBothDisksOfTwoNodes() {
        startPair();

        for (int i = 0; i < 50; i++) {
            for (int number = 1; number <= 2; number++) {
                Outcome outcome = cluster.client.editAndWait(number, new TableEdit.Add(node(100 + 2 * i + number)));

                assertEquals(2, copies(outcome));
                long version = ((Done) outcome).number();
                assertTrue(versionOnBothNodes() >= version);
            }
        }
    }

    @Test
    void editReportsOneCopyOnceTheObserverIsOffline() {
        startPair();
        cluster.host(2).frozen = true;

        var outcome = cluster.client.editAndWait(1, new TableEdit.Add(node(9)));

        assertEquals(1, copies(outcome));
        assertTrue(
                cluster.host(1).snapshot().status().summary().online() < 2,
                "the reply waits while the observer is online");
        cluster.host(2).frozen = false;
        cluster.settle(Duration.ofSeconds(5), 1, 2);
        cluster.run(Duration.ofSeconds(1));
        assertEquals(2, copies(cluster.client.editAndWait(1, new TableEdit.Add(node(10)))));
    }

    @Test
    void waitsOnlyOnceForObserverWithHangingDisk() {
        startPair();
        cluster.host(2).diskHangs = true;

        Duration first =
                timed(() -> assertEquals(1, copies(cluster.client.editAndWait(1, new TableEdit.Add(node(9))))));
        Duration second =
                timed(() -> assertEquals(1, copies(cluster.client.editAndWait(1, new TableEdit.Add(node(10))))));

        assertTrue(first.toMillis() >= 1_900 && first.toMillis() <= 2_100, first + "");
        assertTrue(second.toMillis() < 50, second + "");
    }

    @Test
    void editIsOnAtLeastTwoDisksWithThreeVoters() {
        startThree();

        for (int number = 1; number <= 3; number++) {
            assertTrue(copies(cluster.client.editAndWait(number, new TableEdit.Add(node(100 + number)))) >= 2);
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"2, 1, 3", "3, 2, 4"})
    void rollingReplacementLosesNeitherQuorumNorEdits(int size, long seed, int rounds) {
        replaceOneByOne(size, seed, rounds);
    }

    @Test
    @Tag("long")
    void longRollingReplacementLosesNeitherQuorumNorEdits() {
        for (long seed = 1; seed <= 8; seed++) {
            replaceOneByOne(2, seed, 20);
            replaceOneByOne(3, seed, 30);
            replaceOneByOne(5, seed, 20);
        }
    }

    /** At any moment, including the time when the promotion is committed but the node does not know it yet. */
    @Test
    @Tag("slow")
    void nodeThatLeavesDuringItsPromotionIsNoVoter() {
        boolean promoted = false;
        for (int millis = 0; millis < 1_500; millis += Effort.of(35, 7)) {
            var trial = new LocalCluster(millis);
            startAll(trial, 2, Lifetime.EPHEMERAL);
            trial.start(node(3, Lifetime.EPHEMERAL), false);
            trial.run(Duration.ofMillis(millis));
            promoted |= trial.host(1).snapshot().status().voters().contains("n3");

            leave(trial, 3);
            trial.run(Duration.ofSeconds(3));

            int at = millis;
            List<String> voters = trial.host(1).snapshot().status().voters();
            assertFalse(voters.contains("n3"), () -> "after " + at + " ms: " + voters);
            assertInstanceOf(Done.class, trial.client.editAndWait(1, new TableEdit.Add(node(9))), () -> "after " + at);
        }
        assertTrue(promoted, "some of the moments must lie after the promotion");
    }

    @Test
    @Tag("slow")
    void lastNodeContinuesIfTwoLeaveDuringPromotion() {
        for (int millis = 0; millis < 1_500; millis += Effort.of(35, 7)) {
            var trial = new LocalCluster(millis);
            startAll(trial, 2, Lifetime.EPHEMERAL);
            trial.start(node(3, Lifetime.EPHEMERAL), false);
            trial.run(Duration.ofMillis(millis));

            leave(trial, 2, 3);
            trial.run(Duration.ofSeconds(3));

            int at = millis;
            assertInstanceOf(
                    Done.class,
                    trial.client.editAndWait(1, new TableEdit.Add(node(9))),
                    () -> "after " + at + " ms: " + trial.describe());
        }
    }

    private static void startAll(LocalCluster started, int size, Lifetime lifetime) {
        for (int number = 1; number <= size; number++) {
            started.start(node(number, lifetime), number == 1);
        }
        started.settle(Duration.ofSeconds(5), IntStream.rangeClosed(1, size).toArray());
    }

    private static void leave(LocalCluster from, int... numbers) {
        long[] tokens = IntStream.of(numbers)
                .mapToLong(number -> from.client.request(
                        number,
                        token -> new Input.Leave(token, Duration.ofMillis(1_500).toNanos())))
                .toArray();
        for (int i = 0; i < numbers.length; i++) {
            int number = numbers[i];
            long token = tokens[i];
            from.runUntil(
                    Duration.ofSeconds(2),
                    "the node has left",
                    () -> from.host(number).answers.containsKey(token));
            from.kill(number);
        }
    }

    /** Every 5 s, a new node with an empty disk joins, and the oldest one is stopped and deleted. A client edits the table all the time. */
    private void replaceOneByOne(int size, long seed, int rounds) {
        var rolling = new LocalCluster(seed);
        List<Integer> alive = new ArrayList<>();
        Map<String, Integer> expectedPorts = new TreeMap<>();
        for (int number = 1; number <= size; number++) {
            rolling.start(number, number == 1);
            alive.add(number);
        }
        rolling.settle(Duration.ofSeconds(5), alive.stream().mapToInt(i -> i).toArray());

        for (int round = 0; round < rounds; round++) {
            int fresh = size + 1 + round;
            rolling.start(fresh, false);
            alive.add(fresh);
            editFor(rolling, Duration.ofMillis(2_500), alive, expectedPorts);
            int oldest = alive.remove(0);
            long token = rolling.client.request(
                    oldest, t -> new Input.Leave(t, Duration.ofMillis(1_500).toNanos()));
            while (!rolling.host(oldest).answers.containsKey(token)) {
                editFor(rolling, Duration.ofMillis(50), alive, expectedPorts);
            }
            rolling.kill(oldest);
            rolling.hosts.remove(id(oldest));
            editFor(rolling, Duration.ofSeconds(2), alive, expectedPorts);
            var gone = rolling.client.editAndWait(alive.get(0), new TableEdit.Delete(id(oldest), false));
            assertInstanceOf(Done.class, gone, () -> rolling.describe());
        }

        rolling.settle(Duration.ofSeconds(5), alive.stream().mapToInt(i -> i).toArray());
        for (int number : alive) {
            var table = rolling.host(number).snapshot().table();
            expectedPorts.forEach((name, port) -> assertEquals(
                    port,
                    table.find(name)
                            .orElseThrow(() -> new AssertionError("lost " + name))
                            .port()));
            assertEquals(expectedPorts.size() + size, table.nodes().size());
        }
    }

    private void editFor(LocalCluster rolling, Duration time, List<Integer> alive, Map<String, Integer> expectedPorts) {
        long end = rolling.now().nanos() + time.toNanos();
        for (int i = 0; rolling.now().nanos() < end; i++) {
            int node = alive.get(i % Math.max(1, alive.size() - 1));
            int port = 1 + (int) (rolling.now().nanos() / 1_000_000 % 60_000);
            String name = "row" + (expectedPorts.size() < 20 ? expectedPorts.size() : i % 20);
            TableEdit edit = expectedPorts.containsKey(name)
                    ? new TableEdit.Update(
                            rolling.host(node)
                                    .snapshot()
                                    .table()
                                    .find(name)
                                    .orElseThrow()
                                    .id(),
                            NodeEdit.none().withPort(port))
                    : new TableEdit.Add(row(expectedPorts.size(), name, port));
            long token = rolling.client.edit(
                    node, new CommandId(new UUID(77, rolling.now().nanos())), edit, Duration.ofSeconds(5));
            long begin = rolling.now().nanos();
            Outcome outcome = rolling.client.await(node, token);
            assertInstanceOf(Done.class, outcome, () -> rolling.describe());
            long took = (rolling.now().nanos() - begin) / 1_000_000;
            assertTrue(took < 1_000, () -> "an edit took " + took + " ms\n" + rolling.describe());
            expectedPorts.put(name, port);
            rolling.run(Duration.ofMillis(37));
        }
    }

    private static Node row(int number, String name, int port) {
        Node like = node(10_000 + number);
        return new Node(
                like.id(), name, "10.0.0.1", port, like.lifetime(), like.votes(), false, like.claimed(), like.pinned());
    }

    private long versionOnBothNodes() {
        return Math.min(
                cluster.host(1).snapshot().table().version(),
                cluster.host(2).snapshot().table().version());
    }

    private Duration timed(Runnable action) {
        long begin = cluster.now().nanos();
        action.run();
        return Duration.ofNanos(cluster.now().nanos() - begin);
    }

    private static int copies(Outcome outcome) {
        return assertInstanceOf(Done.class, outcome).copies();
    }

    private void startPair() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.start(2, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2);
        cluster.run(Duration.ofSeconds(1));
    }

    private void startThree() {
        startPair();
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        awaitVoters(1, "n1", "n2", "n3");
    }

    private void awaitVoters(int viewer, String... names) {
        cluster.runUntil(
                Duration.ofSeconds(10),
                "voters " + List.of(names),
                () -> cluster.host(viewer).published.isPresent()
                        && cluster.host(viewer).snapshot().status().voters().equals(List.of(names)));
        cluster.run(Duration.ofSeconds(1));
    }

    private void awaitFullLeader(int viewer) {
        cluster.runUntil(
                Duration.ofSeconds(5),
                "a full node is the leader",
                () -> cluster.host(viewer)
                        .snapshot()
                        .status()
                        .leader()
                        .filter(name -> name.startsWith("n"))
                        .isPresent());
    }

    private List<String> hints(int viewer) {
        return cluster.host(viewer).snapshot().status().problems().stream()
                .filter(problem -> problem.severity() == Severity.INFO)
                .map(Problem::message)
                .toList();
    }

    private Role role(int viewer, int of) {
        return cluster.host(viewer).snapshot().status().nodes().stream()
                .filter(node -> node.id().equals(id(of)))
                .map(NodeStatus::role)
                .findFirst()
                .orElseThrow();
    }
}
