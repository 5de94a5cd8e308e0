package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.command.Outcome.Done;
import io.arewealive.core.consensus.machine.context.NodeSetup;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Recovery of a surviving node without a quorum, and the return of the other nodes. */
class EpochTest {

    private LocalCluster cluster = new LocalCluster(1);

    @Test
    void recoveredSurvivorKeepsItsStateInNewEpoch() {
        startThree();
        add(1, 50);
        killAll();

        cluster.recover(3);
        cluster.boot(cluster.host(3));
        cluster.settle(Duration.ofSeconds(5), 3);

        assertTrue(has(3, 50));
        assertEquals(2, cluster.host(3).snapshot().status().epoch());
        assertEquals(List.of("n3"), cluster.host(3).snapshot().status().voters());
        assertInstanceOf(Done.class, cluster.client.editAndWait(3, new TableEdit.Add(node(51))));
    }

    @Test
    void returningNodesSetTheirLogsAsideAndCopyTheState() {
        startThree();
        killAll();
        cluster.recover(3);
        cluster.boot(cluster.host(3));
        cluster.settle(Duration.ofSeconds(5), 3);
        add(3, 50);

        cluster.boot(cluster.host(1));
        cluster.boot(cluster.host(2));

        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        for (int number = 1; number <= 3; number++) {
            assertTrue(has(number, 50));
            assertEquals(2, cluster.host(number).snapshot().status().epoch());
            assertEquals(1, cluster.host(number).setAside.size());
        }
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters again",
                () -> cluster.host(1).snapshot().status().voters().size() == 3);
    }

    @Test
    void onlyNodesThatHadALogWarnOfItsLoss() {
        startThree();
        killAll();
        cluster.recover(3);
        cluster.boot(cluster.host(3));
        cluster.boot(cluster.host(1));
        cluster.start(4, false);

        cluster.settle(Duration.ofSeconds(10), 1, 3, 4);

        assertTrue(hasWarnedOfLostLog(1));
        assertFalse(hasWarnedOfLostLog(4));
    }

    private boolean hasWarnedOfLostLog(int number) {
        return cluster.host(number).events.stream()
                .anyMatch(event -> event.message().contains("is set aside"));
    }

    @Test
    void formerQuorumStopsWhenItLearnsOfNewEpoch() throws IOException {
        startThree();
        killAll();
        cluster.recover(3);
        cluster.boot(cluster.host(3));
        cluster.settle(Duration.ofSeconds(5), 3);
        add(3, 50);
        cluster.network.cut(3, 1);
        cluster.network.cut(3, 2);
        cluster.boot(cluster.host(1));
        cluster.boot(cluster.host(2));
        cluster.settle(Duration.ofSeconds(5), 1, 2);
        add(1, 60);
        assertEquals(1, cluster.host(1).snapshot().status().epoch(), "n1 does not know of the new epoch yet");
        var command = new CommandId(new UUID(9, 9));

        cluster.network.heal();
        cluster.run(Duration.ofMillis(110));
        long token = cluster.client.edit(1, command, new TableEdit.Add(node(61)), Duration.ofSeconds(5));
        Outcome outcome = cluster.client.await(1, token);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);

        for (int number = 1; number <= 3; number++) {
            assertTrue(has(number, 50));
            assertFalse(has(number, 60), "an edit of the former epoch is in no table");
            assertEquals(outcome instanceof Done, has(number, 61));
            assertEquals(2, cluster.host(number).snapshot().status().epoch());
        }
        assertTrue(cluster.host(1).setAside.get(0).list().size() > 1, "the former log is kept");
    }

    @Test
    @Tag("slow")
    void survivorKeepsAcknowledgedEntriesNotKnownAsCommitted() {
        for (int seed = 1; seed <= 20; seed++) {
            cluster = new LocalCluster(seed);
            startThree();
            int leader = leader();
            int other = leader == 1 ? 2 : 1;
            cluster.kill(6 - leader - other);
            cluster.run(Duration.ofSeconds(1));
            assertInstanceOf(Done.class, cluster.client.editAndWait(leader, new TableEdit.Add(node(70))));
            cluster.kill(leader);
            cluster.kill(other);

            cluster.recover(other);
            cluster.boot(cluster.host(other));
            cluster.settle(Duration.ofSeconds(5), other);

            assertTrue(has(other, 70));
        }
    }

    @Test
    void recoveredSurvivorsDoNotMergeUntilOneIsPreferred() {
        startThree();
        killAll();
        for (int number = 1; number <= 2; number++) {
            cluster.recover(number);
        }
        cluster.network.cut(1, 2);
        for (int number = 1; number <= 2; number++) {
            cluster.boot(cluster.host(number));
            cluster.settle(Duration.ofSeconds(5), number);
            add(number, 80 + number);
        }

        cluster.network.heal();
        cluster.run(Duration.ofSeconds(5));

        for (int number = 1; number <= 2; number++) {
            assertTrue(has(number, 80 + number));
            assertFalse(has(number, 80 + 3 - number));
            List<Problem> critical = cluster.host(number).snapshot().status().problems().stream()
                    .filter(problem -> problem.severity() == Severity.CRITICAL)
                    .filter(problem -> problem.message().contains("both recovered by force, as epoch 2"))
                    .toList();
            assertEquals(1, critical.size());
        }
        cluster.kill(2);
        cluster.recover(2);
        cluster.boot(cluster.host(2));
        cluster.settle(Duration.ofSeconds(5), 1, 2);
        assertTrue(has(1, 82));
        assertFalse(has(1, 81));
        assertEquals(3, cluster.host(1).snapshot().status().epoch());
    }

    @Test
    void newNodeJoinsCurrentEpoch() {
        startThree();
        killAll();
        cluster.recover(1);
        cluster.boot(cluster.host(1));
        cluster.settle(Duration.ofSeconds(5), 1);
        add(1, 50);

        cluster.start(4, false);

        cluster.settle(Duration.ofSeconds(5), 1, 4);
        assertEquals(2, cluster.host(4).snapshot().status().epoch());
        cluster.kill(4);
        cluster.boot(cluster.host(4));
        cluster.settle(Duration.ofSeconds(5), 1, 4);
        assertTrue(has(4, 50));
    }

    /** While the former quorum returns, nodes crash, links fail and recover at random, and a client submits edits continuously. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void newEpochLosesNoAcknowledgedEditWhileOthersReturn(long seed) {
        cluster = new LocalCluster(seed);
        cluster.snapshots = NodeSetup.Snapshots.every(20);
        var random = new Random(seed);
        startThree();
        killAll();
        cluster.recover(3);
        cluster.boot(cluster.host(3));
        cluster.settle(Duration.ofSeconds(5), 3);
        Map<Long, Integer> pending = new TreeMap<>();
        List<Integer> acknowledged = new ArrayList<>();
        cluster.boot(cluster.host(1));
        cluster.boot(cluster.host(2));
        for (int i = 0;
                i < 120 || (acknowledged.size() <= 10 && i < 1_000);
                i++) { // n3 may be isolated most of the time
            int number = 100 + i;
            if (cluster.host(3).isUp()) {
                pending.put(
                        cluster.client.edit(
                                3,
                                new CommandId(new UUID(seed, i)),
                                new TableEdit.Add(node(number)),
                                Duration.ofSeconds(3)),
                        number);
            }
            cluster.run(Duration.ofMillis(random.nextInt(60)));
            int victim = 1 + random.nextInt(3);
            switch (random.nextInt(8)) {
                case 0 -> {
                    if (cluster.host(victim).isUp()) {
                        acknowledged.addAll(completed(pending));
                        cluster.kill(victim);
                    }
                }
                case 1, 2 -> {
                    if (!cluster.host(victim).isUp()) {
                        cluster.boot(cluster.host(victim));
                    }
                }
                case 3 -> cluster.network.cut(victim, 1 + victim % 3);
                case 4 -> cluster.network.heal();
                default -> {}
            }
            acknowledged.addAll(completed(pending));
        }
        cluster.network.heal();
        for (int number = 1; number <= 3; number++) {
            if (!cluster.host(number).isUp()) {
                cluster.boot(cluster.host(number));
            }
        }

        cluster.settle(Duration.ofSeconds(20), 1, 2, 3);

        assertTrue(acknowledged.size() > 10, acknowledged + "");
        for (int number = 1; number <= 3; number++) {
            assertEquals(2, cluster.host(number).snapshot().status().epoch());
            for (int row : acknowledged) {
                assertTrue(has(number, row), "n" + number + " lost " + row);
            }
        }
    }

    private List<Integer> completed(Map<Long, Integer> pending) {
        List<Integer> applied = new ArrayList<>();
        pending.entrySet().removeIf(each -> {
            Object outcome = cluster.host(3).answers.get(each.getKey());
            if (outcome instanceof Outcome.Done) {
                applied.add(each.getValue());
            }
            return outcome != null;
        });
        return applied;
    }

    private void startThree() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.start(2, false);
        cluster.start(3, false);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(5),
                "three voters",
                () -> cluster.host(3).snapshot().status().voters().size() == 3);
        cluster.run(Duration.ofSeconds(1));
    }

    private void killAll() {
        for (int number = 1; number <= 3; number++) {
            cluster.kill(number);
        }
    }

    private void add(int through, int number) {
        assertInstanceOf(Done.class, cluster.client.editAndWait(through, new TableEdit.Add(node(number))));
    }

    private boolean has(int viewer, int number) {
        return cluster.host(viewer).snapshot().table().find("n" + number).isPresent();
    }

    private int leader() {
        return Integer.parseInt(
                cluster.host(1).snapshot().status().leader().orElseThrow().substring(1));
    }
}
