package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.id;
import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.ChangeHash;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import io.arewealive.node.NodeEdit;
import io.arewealive.node.NodeId;
import io.arewealive.node.Votes;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class NodeMachineTest {

    private final LocalCluster cluster = new LocalCluster(1);

    @Test
    @Tag("A1")
    void firstNodeIsOnlineAtVersionOne() {
        cluster.start(1, true);

        cluster.settle(Duration.ofSeconds(2), 1);

        var snapshot = cluster.host(1).snapshot();
        assertEquals(1, snapshot.table().version());
        assertEquals(
                List.of("n1"), snapshot.table().nodes().stream().map(Node::name).toList());
        assertEquals(NodeState.ONLINE, snapshot.status().nodes().get(0).state());
        assertTrue(snapshot.status().quorum());
    }

    @Test
    void soleNodeKeepsPublishingSnapshots() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);

        for (int i = 0; i < 20; i++) {
            cluster.run(Duration.ofMillis(700));

            long taken = cluster.host(1).snapshot().status().takenAt().toEpochMilli();
            long age = cluster.now().wallMillis() - taken;
            assertTrue(age <= 1_100, () -> "the snapshot is " + age + " ms old");
        }
    }

    @Test
    @Tag("A2")
    void secondNodeCopiesRowsVersionAndChanges() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.start(2, false);

        cluster.settle(Duration.ofSeconds(5), 1, 2);

        var one = cluster.host(1).snapshot().table();
        var two = cluster.host(2).snapshot().table();
        assertEquals(one.nodes(), two.nodes());
        assertEquals(one.changes().since(0, 100), two.changes().since(0, 100));
        assertEquals(2, two.version());
    }

    @Test
    void promotesTwoMoreVotersOnceTheyHaveCaughtUp() {
        startThree();

        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(3).snapshot().status().voters().size() == 3);
    }

    @Test
    @Tag("A7")
    void editOnAnyNodeIsVisibleOnAllNodes() {
        startThree();

        var outcome = cluster.client.editAndWait(3, new TableEdit.Add(node(9)));

        var applied = assertInstanceOf(Outcome.Done.class, outcome);
        cluster.settle(Duration.ofSeconds(2), 1, 2, 3);
        for (int number = 1; number <= 3; number++) {
            var change = cluster.host(number)
                    .snapshot()
                    .table()
                    .changes()
                    .since(applied.number() - 1, 1)
                    .get(0);
            assertEquals(id(9), change.nodeId());
        }
    }

    @Test
    @Tag("A11")
    void appliesConcurrentEditsInOneOrder() {
        startThree();
        long before = cluster.host(1).snapshot().table().version();
        List<Long> tokens = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            int from = 1 + i % 3;
            tokens.add(cluster.client.edit(
                    from, new CommandId(new UUID(5, i)), new TableEdit.Add(node(100 + i)), Duration.ofSeconds(10)));
        }

        for (int i = 0; i < 300; i++) {
            assertInstanceOf(Outcome.Done.class, cluster.client.await(1 + i % 3, tokens.get(i)));
        }

        cluster.settle(Duration.ofSeconds(3), 1, 2, 3);
        assertEquals(before + 300, cluster.host(2).snapshot().table().version());
    }

    @Test
    void databaseIsWrittenOnlyOnceRestartedNodeIsCurrent() {
        startThree();
        for (int i = 0; i < 30; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(100 + i)));
        }
        cluster.kill(3);
        long missed = cluster.host(1).snapshot().table().version();
        cluster.host(3).storedVersions.clear();
        cluster.boot(cluster.host(3));

        cluster.runUntil(
                Duration.ofSeconds(5),
                "a database behind the table",
                () -> !cluster.host(3).storedVersions.isEmpty());

        assertTrue(cluster.host(3).snapshot().status().synced());
        assertTrue(
                cluster.host(3).storedVersions.get(0) >= missed, () -> "filled with " + cluster.host(3).storedVersions);
    }

    @Test
    void restartedVoterIsInSyncSoonAfterItKnowsItsLeader() {
        startThree();
        for (int i = 0; i < 30; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(100 + i)));
        }
        cluster.kill(3);
        cluster.run(Duration.ofSeconds(1));
        cluster.boot(cluster.host(3));
        cluster.runUntil(
                Duration.ofSeconds(5),
                "a leader",
                () -> cluster.host(3).published.isPresent()
                        && cluster.host(3).snapshot().status().quorum());

        cluster.runUntil(
                Duration.ofMillis(100),
                "in sync with the leader",
                () -> cluster.host(3).snapshot().status().synced());

        assertEquals(
                cluster.host(1).snapshot().table().version(),
                cluster.host(3).snapshot().table().version());
    }

    @Test
    void isolatedNodeWritesItsDatabaseAfterTenSeconds() {
        startThree();
        cluster.kill(1);
        cluster.kill(2);
        cluster.kill(3);
        cluster.host(3).storedVersions.clear();
        cluster.boot(cluster.host(3));

        cluster.run(Duration.ofSeconds(9));
        assertEquals(List.of(), cluster.host(3).storedVersions);

        cluster.run(Duration.ofSeconds(2));
        assertEquals(
                cluster.host(3).snapshot().table().version(),
                cluster.host(3).storedVersions.get(0));
    }

    @Test
    @Tag("A10")
    void reportsRepeatedCommandAsAlreadyApplied() {
        startThree();
        var command = new CommandId(new UUID(7, 7));
        var edit = new TableEdit.Add(node(9));

        var first = cluster.client.await(2, cluster.client.edit(2, command, edit, Duration.ofSeconds(5)));
        cluster.settle(Duration.ofSeconds(2), 1, 2, 3);
        var again = cluster.client.await(3, cluster.client.edit(3, command, edit, Duration.ofSeconds(5)));

        long version = assertInstanceOf(Outcome.Done.class, first).number();
        assertEquals(new Outcome.Done(command, version, true, 2), again);
    }

    @Test
    @Tag("A12")
    void refusesEditWithoutQuorum() {
        startThree();
        isolate(3);
        cluster.run(Duration.ofSeconds(3));

        var refused = cluster.client.editAndWait(3, new TableEdit.Add(node(8)));
        var accepted = cluster.client.editAndWait(leaderAmong(1, 2), new TableEdit.Add(node(9)));

        assertInstanceOf(Outcome.NoQuorum.class, refused);
        assertInstanceOf(Outcome.Done.class, accepted);
        assertFalse(cluster.host(3).snapshot().status().quorum());
        cluster.network.heal();
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        assertEquals(4, cluster.host(3).snapshot().table().nodes().size());
        assertTrue(cluster.host(3).snapshot().table().find("n9").isPresent());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void nodeThatHasLeftIsRemovedFromTheViewIfItsOwnRequestWasLost(int leaving) {
        startThree();
        var remaining = cluster.host(2);
        NodeId id = cluster.host(leaving).id;
        long token = cluster.client.request(
                leaving, t -> new Input.Leave(t, Duration.ofSeconds(1).toNanos()));
        cluster.runUntil(
                Duration.ofSeconds(4),
                "the leave",
                () -> cluster.host(leaving).answers.containsKey(token));
        cluster.run(Duration.ofMillis(100));
        assertEquals(Set.of(), remaining.lostNodes, "it may still leave the view by itself");

        cluster.deliver(remaining, new Input.ConnectionClosed(id));
        cluster.run(Duration.ofMillis(10));
        assertEquals(Set.of(id), remaining.lostNodes);

        cluster.kill(leaving);
        cluster.run(Duration.ofMillis(100));
        assertEquals(Set.of(), remaining.lostNodes, "it may return");
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void observerThatHasLostAllVotersReportsNoQuorumAndNotAnUnknownOutcome(int voters) {
        int observer = voters + 1;
        for (int number = 1; number <= observer; number++) {
            cluster.start(number, number == 1);
            cluster.settle(
                    Duration.ofSeconds(10), IntStream.rangeClosed(1, number).toArray());
            cluster.run(Duration.ofSeconds(3));
        }
        IntStream.rangeClosed(1, voters).forEach(cluster::kill);
        cluster.run(Duration.ofSeconds(3));

        assertInstanceOf(Outcome.NoQuorum.class, cluster.client.editAndWait(observer, new TableEdit.Add(node(8))));
    }

    @Test
    @Tag("A12")
    void isolatedLeaderReportsLostQuorumOnceOthersAreOffline() {
        startThree();
        int leader = leaderAmong(1, 2, 3);
        Duration detectionTime = LocalCluster.LIVENESS.suspect().plus(LocalCluster.LIVENESS.confirm());
        isolate(leader);

        var took = cluster.runUntil(Duration.ofSeconds(10), "no quorum", () -> {
            var status = cluster.host(leader).snapshot().status();
            return !status.quorum()
                    && status.problems().stream()
                            .anyMatch(problem -> problem.message().startsWith("no quorum: 1 of 3")
                                    && problem.remedy().startsWith("start the missing voters")
                                    && problem.remedy().contains("awa recover"));
        });

        assertTrue(took.compareTo(detectionTime.plus(LocalCluster.LIVENESS.beat())) <= 0, took::toString);
        cluster.network.heal();
        cluster.runUntil(
                Duration.ofSeconds(10),
                "a quorum again",
                () -> IntStream.rangeClosed(1, 3)
                        .allMatch(number ->
                                cluster.host(number).snapshot().status().quorum()));
    }

    @Test
    @Tag("A12")
    void leaderReportsQuorumWhileOneVoterIsOffline() {
        startThree();
        int leader = leaderAmong(1, 2, 3);
        int other = leader % 3 + 1;
        isolate(other);

        cluster.runUntil(Duration.ofSeconds(10), "offline", () -> state(leader, other) == NodeState.OFFLINE);

        assertTrue(cluster.host(leader).snapshot().status().quorum());
    }

    @Test
    @Tag("A12")
    void outcomeOfEditOnIsolatedLeaderCanBeQueried() {
        startThree();
        int leader = leaderAmong(1, 2, 3);
        int other = leader == 1 ? 2 : 1;
        isolate(leader);
        var command = new CommandId(new UUID(7, 8));

        var unknown = cluster.client.await(
                leader, cluster.client.edit(leader, command, new TableEdit.Add(node(8)), Duration.ofSeconds(2)));
        cluster.network.heal();
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        boolean wasInTable = cluster.host(other).snapshot().table().find("n8").isPresent();
        long token = cluster.client.request(other, t -> new Input.QueryOutcome(t, command));
        cluster.run(Duration.ofMillis(10));

        assertInstanceOf(Outcome.Unknown.class, unknown);
        var outcome = (Outcome) cluster.host(other).answers.get(token);
        boolean isInTable = cluster.host(other).snapshot().table().find("n8").isPresent();
        assertTrue(
                outcome.isDone()
                        ? isInTable
                        : !wasInTable, // it may have been applied between the query and the second check
                outcome + " but in the table: " + wasInTable + ", " + isInTable);
    }

    @Test
    @Tag("A8")
    @Tag("slow")
    void isolatedNodeReceivesMissedEditsInOrder() {
        startThree();
        isolate(3);
        cluster.run(Duration.ofSeconds(2));
        for (int i = 0; i < 100; i++) {
            assertInstanceOf(
                    Outcome.Done.class,
                    cluster.client.editAndWait(leaderAmong(1, 2), new TableEdit.Add(node(100 + i))));
        }
        int before = cluster.host(3).events.size();

        cluster.network.heal();
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);

        List<Long> versions = cluster
                .host(3)
                .events
                .subList(before, cluster.host(3).events.size())
                .stream()
                .filter(event -> event.type() == EventType.TABLE_CHANGE)
                .map(event -> Long.parseLong(event.details().get("version")))
                .toList();
        assertEquals(100, versions.size());
        assertEquals(versions.stream().sorted().toList(), versions);
    }

    @Test
    void killedNodeIsOfflineSoonAndReportedOnce() {
        startThree();
        int leader = leaderAmong(1, 2, 3);
        int victim = leader == 3 ? 2 : 3;
        int viewer = 6 - leader - victim;

        cluster.kill(victim);

        Duration seen =
                cluster.runUntil(Duration.ofSeconds(1), "offline", () -> state(viewer, victim) == NodeState.OFFLINE);
        assertTrue(seen.toMillis() < 20, seen + "");
        assertEquals("process ended", statusOf(viewer, victim).reason());
        cluster.run(Duration.ofSeconds(8));
        long reports = cluster.host(viewer).events.stream()
                .filter(event -> event.stream() == EventStream.CLUSTER && event.type() == EventType.NODE_STATUS)
                .filter(event -> event.details().get("node").equals(id(victim).toString()))
                .filter(event -> "offline".equals(event.details().get("to")))
                .count();
        assertEquals(1, reports);
    }

    @Test
    @Tag("A6")
    void soleRestartedNodeServesItsDiskAndSyncsLater() {
        startThree();
        cluster.client.editAndWait(1, new TableEdit.Add(node(9)));
        cluster.settle(Duration.ofSeconds(2), 1, 2, 3);
        cluster.kill(1);
        cluster.kill(2);
        cluster.kill(3);
        cluster.run(Duration.ofSeconds(1));

        cluster.boot(cluster.host(3));
        cluster.run(Duration.ofSeconds(5));

        var alone = cluster.host(3).snapshot();
        assertTrue(alone.table().version() >= 3, "it shows the state on its disk");
        assertFalse(alone.status().synced());
        assertFalse(alone.joined());
        cluster.boot(cluster.host(1));
        cluster.settle(Duration.ofSeconds(10), 1, 3);
        assertTrue(cluster.host(3).snapshot().status().synced());
    }

    @Test
    @Tag("A14")
    void nodeWithNewAddressKeepsItsRow() {
        startThree();
        cluster.kill(2);
        var host = cluster.host(2);
        host.self = new Node(id(2), "n2", "10.0.0.9", 7999, Lifetime.PERMANENT, Votes.AUTO, false, true, false);

        cluster.boot(host);

        cluster.runUntil(Duration.ofSeconds(10), "the new address on all", () -> {
            for (int number = 1; number <= 3; number++) {
                var table = cluster.host(number).snapshot().table();
                if (table.nodes().size() != 3
                        || !table.find("n2").orElseThrow().address().equals("10.0.0.9:7999")) {
                    return false;
                }
            }
            return true;
        });
    }

    @Test
    @Tag("A13")
    void updateChangesOneRowOnAllNodes() {
        startThree();

        cluster.client.editAndWait(
                2, new TableEdit.Update(id(3), NodeEdit.none().withName("renamed")));

        cluster.settle(Duration.ofSeconds(2), 1, 2, 3);
        for (int number = 1; number <= 3; number++) {
            var names = cluster.host(number).snapshot().table().nodes().stream()
                    .map(Node::name)
                    .toList();
            assertEquals(List.of("n1", "n2", "renamed"), names);
        }
    }

    @Test
    @Tag("A18")
    void polledStatusShowsVersionAndLagOfEachNode() {
        startThree();

        long token = cluster.client.request(1, t -> new Input.QueryStatus(t, 1_000_000_000L));
        cluster.run(Duration.ofMillis(100));

        var status = (ClusterStatus) cluster.host(1).answers.get(token);
        for (NodeStatus node : status.nodes()) {
            assertEquals(status.version(), node.version().orElseThrow());
            assertEquals(0, node.lag().orElseThrow());
            assertTrue(node.latencyMillis().isPresent());
            assertEquals(0, node.clockOffsetMillis().orElseThrow());
        }
    }

    @Test
    void ephemeralVoterGivesUpItsVoteBeforeItLeaves() {
        startThree(Lifetime.EPHEMERAL);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
        int leaving = leaderAmong(1, 2, 3);
        int other = leaving == 1 ? 2 : 1;

        long token = cluster.client.request(leaving, t -> new Input.Leave(t, 3_000_000_000L));
        cluster.runUntil(
                Duration.ofSeconds(4),
                "the node has left",
                () -> cluster.host(leaving).answers.containsKey(token));
        cluster.kill(leaving);

        assertEquals(1, cluster.host(other).snapshot().status().voters().size());
        cluster.runUntil(Duration.ofSeconds(2), "left", () -> state(other, leaving) == NodeState.LEFT);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(other, new TableEdit.Add(node(9))));
    }

    @Test
    void remainingVotersKeepTheirLeaderWhenOneLeaves() {
        startThree(Lifetime.EPHEMERAL);
        int leader = leaderAmong(1, 2, 3);
        int leaving = leader == 3 ? 2 : 3;
        int other = 6 - leader - leaving;
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(other).snapshot().status().voters().size() == 3);
        int before = cluster.host(other).events.size();

        long token = cluster.client.request(leaving, t -> new Input.Leave(t, 3_000_000_000L));
        Duration took = cluster.runUntil(
                Duration.ofSeconds(4),
                "the node has left",
                () -> cluster.host(leaving).answers.containsKey(token));
        cluster.kill(leaving);
        cluster.run(Duration.ofSeconds(5));

        assertTrue(took.toMillis() < 500, took + "");
        var lost = cluster
                .host(other)
                .events
                .subList(before, cluster.host(other).events.size())
                .stream()
                .filter(event -> event.type() == EventType.LEADER || event.type() == EventType.QUORUM)
                .toList();
        assertEquals(List.of(), lost);
        assertEquals(
                List.of("n" + leader), cluster.host(other).snapshot().status().voters());
    }

    @Test
    void pausedNodeReportsItsOwnPause() {
        startThree();
        int paused = 3;
        cluster.host(paused).frozen = true;
        cluster.run(Duration.ofSeconds(5));
        int viewer = leaderAmong(1, 2);
        assertEquals(NodeState.OFFLINE, state(viewer, paused));
        assertEquals("unreachable", statusOf(viewer, paused).reason());

        cluster.host(paused).frozen = false;
        cluster.run(Duration.ofMillis(10));

        for (int other = 1; other <= 2; other++) {
            assertEquals(NodeState.ONLINE, state(paused, other));
        }
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(2),
                "the pause is reported",
                () -> statusOf(viewer, paused).reason().startsWith("paused"));
    }

    @Test
    @Tag("A9")
    void nodesNeverDifferAtTheSameVersionDespiteMessageLoss() {
        startThree();
        cluster.network.lossPercent = 30;
        Map<Long, ChangeHash> agreed = new HashMap<>();
        List<Long> tokens = new ArrayList<>();
        for (int i = 0; i < 60; i++) {
            tokens.add(cluster.client.edit(
                    1 + i % 3,
                    new CommandId(new UUID(5, i)),
                    new TableEdit.Add(node(100 + i)),
                    Duration.ofSeconds(60)));
            for (int steps = 0; steps < 20; steps++) {
                cluster.run(Duration.ofMillis(5));
                for (int number = 1; number <= 3; number++) {
                    var table = cluster.host(number).snapshot().table();
                    ChangeHash before = agreed.putIfAbsent(table.version(), table.hash());
                    assertTrue(before == null || before.equals(table.hash()), "version " + table.version());
                }
            }
        }
        cluster.network.lossPercent = 0;
        cluster.settle(Duration.ofSeconds(60), 1, 2, 3);
        for (int i = 0; i < 60; i++) {
            assertInstanceOf(Outcome.Done.class, cluster.client.await(1 + i % 3, tokens.get(i)));
        }

        cluster.settle(Duration.ofSeconds(60), 1, 2, 3);
        assertEquals(63, cluster.host(3).snapshot().table().nodes().size());
        assertTrue(agreed.size() > 30, "many versions were compared: " + agreed.size());
    }

    @Test
    @Tag("slow")
    void laggingNodeReceivesSnapshotAndLaterEntries() {
        cluster.snapshots = NodeSetup.Snapshots.every(50);
        startThree();
        cluster.kill(3);
        for (int i = 0; i < 300; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(100 + i)));
        }

        cluster.boot(cluster.host(3));

        cluster.settle(Duration.ofSeconds(10), 1, 2, 3);
        assertEquals(303, cluster.host(3).snapshot().table().nodes().size());
    }

    @Test
    @Tag("slow")
    void newNodeReceivesNoEventsFromBeforeItJoined() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        for (int i = 0; i < 200; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(100 + i)));
        }

        cluster.start(2, false);
        cluster.settle(Duration.ofSeconds(10), 1, 2);
        cluster.client.editAndWait(1, new TableEdit.Add(node(500)));
        cluster.settle(Duration.ofSeconds(10), 1, 2);

        List<Event> received = cluster.host(2).events.stream()
                .filter(event -> event.stream() == EventStream.CLUSTER)
                .toList();
        assertTrue(received.size() < 20, () -> received.size() + " events");
        assertTrue(received.stream().anyMatch(event -> event.message().contains("n500")), received::toString);
    }

    private void startThree() {
        startThree(Lifetime.PERMANENT);
    }

    private void startThree(Lifetime lifetime) {
        cluster.start(node(1, lifetime), true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.start(node(2, lifetime), false);
        cluster.start(node(3, lifetime), false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
    }

    private void isolate(int number) {
        for (int other = 1; other <= 3; other++) {
            if (other != number) {
                cluster.network.cut(number, other);
            }
        }
    }

    private int leaderAmong(int... numbers) {
        int[] found = new int[1];
        cluster.runUntil(Duration.ofSeconds(10), "a leader", () -> {
            for (int number : numbers) {
                var status = cluster.host(number).snapshot().status();
                if (status.quorum() && status.leader().equals(Optional.of("n" + number))) {
                    found[0] = number;
                    return true;
                }
            }
            return false;
        });
        return found[0];
    }

    private NodeState state(int viewer, int node) {
        return statusOf(viewer, node).state();
    }

    private NodeStatus statusOf(int viewer, int node) {
        NodeId id = id(node);
        return cluster.host(viewer).snapshot().status().nodes().stream()
                .filter(status -> status.id().equals(id))
                .findFirst()
                .orElseThrow();
    }
}
