package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.Votes;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Situations in which a node must not wait for ever, or must say why it does. */
class StallsTest {
    private static final Duration SOON = Duration.ofSeconds(15);

    private final LocalCluster cluster = new LocalCluster(1);

    @Test
    @Tag("slow")
    void observersCatchUpAlthoughTheirFirstPingsAreLost() {
        var large = new LargeCluster(12, 1);
        List<Integer> observers = large.allExcept(large.voters());
        int leader = large.local.leader();
        observers.forEach(number -> {
            large.local.kill(number);
            large.local.network.cutOneWay(number, leader);
            large.local.network.cutOneWay(leader, number);
            large.local.boot(large.local.host(number));
        });
        large.local.run(SOON);
        large.local.network.postponesViews = true;
        large.local.network.heal();

        large.local.run(Duration.ofSeconds(5));

        assertEquals(
                List.of(),
                observers.stream()
                        .filter(number -> !large.local.host(number).snapshot().joined())
                        .toList());
    }

    @Test
    void observerReportsVotersThatElectNoLeader() {
        start(4);
        cluster.network.cut(1, 2);
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);

        cluster.run(SOON);

        Problem first = cluster.host(4).snapshot().status().problems().get(0);
        assertEquals(Severity.CRITICAL, first.severity());
        assertTrue(first.message().contains("they elect no leader"), first.message());
    }

    @Test
    void statusShowsNoRedundancyBeforeThreeNodesVote() {
        start(1);
        cluster.run(SOON);
        cluster.syncNanos = 30_000_000;
        cluster.start(2, false);
        cluster.start(3, false);

        cluster.runUntil(
                SOON,
                "three online nodes",
                () -> cluster.host(1).snapshot().status().nodes().stream()
                                .filter(node -> node.state() == NodeState.ONLINE)
                                .count()
                        == 3);

        assertTrue(problems(1).contains("losing n1 would block writes"), problems(1));
    }

    @Test
    void voterWithFullDiskGivesNoRedundancy() {
        start(3);
        cluster.fillDisk(3);
        cluster.client.writeAndWait(1, new KvWrite.Set("key", KvValue.of("value"), 0));

        cluster.run(SOON);

        assertTrue(problems(1).contains("so losing n1 or n2 would block writes"), problems(1));
    }

    @Test
    void replyToEarlierStartCompletesNoRead() {
        start(3);
        List<Long> numbers = new ArrayList<>();
        cluster.afterStep = (host, effects) -> effects.forEach(effect -> {
            if (effect instanceof Effect.Send send && send.message() instanceof Message.ReadIndexRequest request) {
                numbers.add(request.number());
            }
        });

        cluster.client.read(2, "key", SOON);
        cluster.kill(2);
        cluster.boot(cluster.host(2));
        cluster.client.read(2, "key", SOON);

        assertNotEquals(numbers.get(0), numbers.get(1));
    }

    @Test
    @Tag("slow")
    void membersReportAnInstanceThatKeepsAskingForATakenName() {
        start(3);
        startAnotherNodeNamed("n2");

        cluster.run(SOON);
        assertEquals(List.of(), reportingRefusalOf("n2", 1, 2, 3), "a short overlap of two processes is no problem");

        cluster.run(Duration.ofMinutes(1));
        assertEquals(List.of(1, 2, 3), reportingRefusalOf("n2", 1, 2, 3));

        cluster.kill(5);
        cluster.run(Duration.ofSeconds(70));
        assertEquals(List.of(), reportingRefusalOf("n2", 1, 2, 3));
    }

    @Test
    @Tag("slow")
    void membersReportAnInstanceThatAsksForTheNameOfAnOfflineServer() {
        start(3);
        cluster.kill(3);
        startAnotherNodeNamed("n3");

        cluster.run(Duration.ofMinutes(1));

        assertEquals(List.of(1, 2), reportingRefusalOf("n3", 1, 2));
    }

    private void startAnotherNodeNamed(String name) {
        cluster.start(
                new Node(
                        LocalCluster.id(5),
                        name,
                        "127.0.0.1",
                        7805,
                        Lifetime.EPHEMERAL,
                        Votes.AUTO,
                        false,
                        true,
                        false),
                false);
    }

    private List<Integer> reportingRefusalOf(String name, Integer... nodes) {
        return Stream.of(nodes)
                .filter(node -> problems(node).contains("cannot join: name " + name + " belongs to"))
                .toList();
    }

    @Test
    @Tag("slow")
    void nodeWithoutRowGetsItsNameSoonAfterItIsFree() {
        start(3);
        cluster.start(LocalCluster.node(4, Lifetime.EPHEMERAL), false);
        cluster.settle(SOON, 4);
        cluster.kill(4);
        cluster.start(
                new Node(
                        LocalCluster.id(5),
                        "n4",
                        "127.0.0.1",
                        7805,
                        Lifetime.EPHEMERAL,
                        Votes.AUTO,
                        false,
                        true,
                        false),
                false);
        cluster.run(SOON);
        cluster.boot(cluster.host(4));
        cluster.run(SOON);
        assertTrue(problems(4).contains("does not admit this node"), problems(4));

        cluster.kill(5);

        cluster.settle(Duration.ofSeconds(5), 4);
    }

    @Test
    @Tag("slow")
    void slowTransferOfSnapshotIsNotOvertaken() {
        cluster.useDefaultProfile(500);
        cluster.snapshots = NodeSetup.Snapshots.every(20);
        start(3);
        cluster.client.writeAndWait(1, new KvWrite.Set("large", KvValue.of("x".repeat(20_000)), 0));
        cluster.syncNanos = 20_000_000;

        for (int count = 0; count < 600; count++) {
            cluster.client.writeAndWait(1, new KvWrite.Set("key", KvValue.of("value"), 0));
            if (count == 200) {
                cluster.start(4, false);
            }
        }

        assertTrue(cluster.host(4).snapshot().joined(), problems(4));
    }

    @Test
    @Tag("slow")
    void replacementIsRepeatedAfterRecoveryHasLostIt() {
        start(5);
        cluster.kill(1);
        cluster.kill(5);
        cluster.run(SOON);
        cluster.join(
                new Node(
                        LocalCluster.id(6),
                        "n5",
                        "127.0.0.1",
                        7806,
                        Lifetime.PERMANENT,
                        Votes.AUTO,
                        false,
                        true,
                        false),
                true);
        cluster.settle(SOON, 6);

        cluster.recover(1);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);

        assertTrue(cluster.host(1).snapshot().status().nodes().toString().contains("7806"), problems(6));
        cluster.settle(SOON, 1, 6);
    }

    @Test
    @Tag("slow")
    void outdatedVotersFindTheNodesThatReplacedThem() {

        start(3);
        for (int old : List.of(1, 2, 3)) {
            cluster.kill(old);
            cluster.start(old + 3, false);
            cluster.run(Duration.ofSeconds(65));
        }

        cluster.boot(cluster.host(1));
        cluster.boot(cluster.host(2));
        cluster.kill(4);

        cluster.settle(SOON, 1, 2, 5, 6);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void deletedNodeReturnsAfterTheViewWasSuspended(boolean isRecovered) {
        cluster.sizes = new SizeLimits(3, 4, 2);
        start(3);
        cluster.start(LocalCluster.node(4, Lifetime.EPHEMERAL), false);
        cluster.run(SOON);
        cluster.stop(4);
        cluster.start(5, false);
        cluster.start(6, false);
        cluster.run(SOON);
        if (isRecovered) {
            cluster.kill(1);
            cluster.recover(1);
            cluster.boot(cluster.host(1));
            cluster.run(SOON);
        }
        cluster.sizes = SizeLimits.STANDARD; // its own table is that of a small cluster

        cluster.boot(cluster.host(4));
        cluster.run(SOON);
        cluster.network.search();

        cluster.settle(SOON, 1, 4);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {3, 20})
    void nodeFindsTheRecoveredSuccessorsOfAllThatItKnows(int maxViewSize) {
        cluster.sizes = new SizeLimits(3, maxViewSize, 2);
        for (int number = 1; number <= 10; number++) {
            cluster.start(LocalCluster.node(number, Lifetime.EPHEMERAL), number == 1);
            cluster.run(Duration.ofSeconds(8));
            if (number > 5) {
                cluster.stop(number - 5);
            }
        }

        cluster.stop(6);
        cluster.kill(10);
        cluster.recover(10);
        cluster.boot(cluster.host(10));
        cluster.run(SOON);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);
        cluster.network.search();

        cluster.run(Duration.ofSeconds(2));
        cluster.network.search(); // the first one has only shown it the new epoch

        cluster.settle(SOON, 1, 10);
    }

    private void start(int size) {
        for (int number = 1; number <= size; number++) {
            cluster.start(number, number == 1);
            cluster.run(Duration.ofSeconds(2));
        }
    }

    private String problems(int node) {
        return cluster.host(node).snapshot().status().problems().toString();
    }
}
