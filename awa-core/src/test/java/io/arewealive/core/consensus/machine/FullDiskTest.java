package io.arewealive.core.consensus.machine;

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
import io.arewealive.node.ChangeHash;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node whose disk is full gives up its leadership, and takes part again when there is space. */
class FullDiskTest {

    private final LocalCluster cluster = new LocalCluster(7);

    @Test
    void leaderWithFullDiskStepsDownUntilThereIsSpace() {
        start(3);
        cluster.fillDisk(1);
        cluster.client.edit(1, new CommandId(new UUID(3, 1)), new TableEdit.Add(node(8)), Duration.ofSeconds(5));

        Duration taken = cluster.runUntil(
                Duration.ofSeconds(5),
                "another leader",
                () -> status(2).leader().filter(l -> !l.equals("n1")).isPresent());
        assertTrue(
                taken.toMillis() < 1_500,
                taken::toString); // allows for an election by timeout, in case the leadership transfer fails
        for (int i = 9; i < 12; i++) {
            assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(2, new TableEdit.Add(node(i))));
        }

        cluster.runUntil(
                Duration.ofSeconds(3),
                "the problem is reported",
                () -> problemOf("n1", 2).isPresent() && problemOf("n1", 3).isPresent());
        assertEquals(Severity.CRITICAL, problemOf("n1", 2).orElseThrow().severity());
        Problem own = problemOf("n1", 1).orElseThrow();
        assertTrue(
                own.message().contains("is waiting for its disk")
                        && own.message().contains("no room"),
                own::toString);
        assertTrue(own.remedy().contains("automatically"), own::toString);
        assertFalse(status(1).synced());
        assertTrue(online(2, "n1") && online(3, "n1"));

        cluster.repairDisk(1);
        cluster.settle(Duration.ofSeconds(5), 1, 2, 3);
        cluster.runUntil(
                Duration.ofSeconds(3),
                "no problem is left",
                () -> List.of(1, 2, 3).stream()
                        .allMatch(viewer -> problemOf("n1", viewer).isEmpty()));
        assertTrue(status(1).synced());
        assertEquals(3, status(1).voters().size());
    }

    @Test
    void reportsHangingDatabaseUntilItResponds() {
        start(1);
        var host = cluster.host(1);
        host.storeHangs = true;
        cluster.client.editAndWait(1, new TableEdit.Add(node(8)));
        cluster.run(Duration.ofSeconds(55));
        assertTrue(problemOf("store", 1).isEmpty(), "a large write may take this long");

        cluster.run(Duration.ofSeconds(10));

        Problem problem = problemOf("store", 1).orElseThrow();
        assertTrue(problem.message().contains("has not answered for 60 s"), problem::toString);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Add(node(9))));

        host.storeHangs = false;
        cluster.deliver(host, new Input.StoreWritten(new Input.Stored(0, 0, ChangeHash.EMPTY), 0, 0));
        cluster.run(Duration.ofSeconds(5));
        assertTrue(problemOf("store", 1).isEmpty(), () -> status(1).toString());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void reportsHangingDiskAndElectsAnotherLeader(int nodes) {
        start(nodes);
        cluster.hangDisk(1);
        cluster.client.edit(1, new CommandId(new UUID(3, 1)), new TableEdit.Add(node(8)), Duration.ofSeconds(5));
        cluster.run(Duration.ofSeconds(8));
        assertTrue(problemOf("n1", 1).isEmpty(), "a busy disk may take this long");
        cluster.runUntil(
                Duration.ofSeconds(5),
                "the problem is reported",
                () -> problemOf("n1", 1).isPresent());

        Problem own = problemOf("n1", 1).orElseThrow();
        assertEquals(Severity.CRITICAL, own.severity());
        assertTrue(own.message().contains("it has not answered for 10 s"), own::toString);
        assertTrue(own.remedy().contains("why it does not respond"), own::toString);
        if (nodes > 1) {
            cluster.runUntil(
                    Duration.ofSeconds(5),
                    "another leader",
                    () -> status(2).leader().filter(l -> !l.equals("n1")).isPresent());
        }

        cluster.repairDisk(1);
        cluster.runUntil(
                Duration.ofSeconds(10),
                "no problem is left",
                () -> problemOf("n1", 1).isEmpty() && status(1).quorum());
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Add(node(9))));
    }

    @Test
    @Tag("slow")
    void replacesVoterThatCannotWriteForOneMinute() {
        start(4);
        cluster.runUntil(
                Duration.ofSeconds(5), "three voters", () -> status(1).voters().size() == 3);
        String follower = status(1).voters().stream()
                .filter(name -> !name.equals("n1"))
                .findFirst()
                .orElseThrow();
        int full = Integer.parseInt(follower.substring(1));

        cluster.fillDisk(full);
        cluster.client.editAndWait(1, new TableEdit.Add(node(9)));
        cluster.run(Duration.ofSeconds(50));
        assertTrue(status(1).voters().contains(follower));
        cluster.run(Duration.ofSeconds(20));

        assertFalse(status(1).voters().contains(follower), status(1).voters()::toString);
        assertEquals(3, status(1).voters().size());
        cluster.repairDisk(full);
        cluster.settle(Duration.ofSeconds(10), 1, 2, 3, 4);
    }

    @Test
    void soleNodeAcceptsNoEditsUntilThereIsSpace() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        cluster.fillDisk(1);
        long token = cluster.client.edit(
                1, new CommandId(new UUID(3, 5)), new TableEdit.Add(node(8)), Duration.ofSeconds(2));
        assertInstanceOf(Outcome.Unknown.class, cluster.client.await(1, token));
        assertEquals(1, status(1).nodes().size());
        assertInstanceOf(Outcome.NoLeader.class, cluster.client.editAndWait(1, new TableEdit.Add(node(9))));

        cluster.repairDisk(1);
        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Add(node(9))));

        assertEquals(3, status(1).nodes().size(), "the edit with the unknown outcome was applied");
    }

    @Test
    void retriesSnapshotAfterFullDisk() {
        cluster.snapshots = NodeSetup.Snapshots.every(20);
        start(1);
        for (int i = 0; i < 3; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(10 + i)));
        }
        cluster.host(1).fullForSnapshots = true;
        for (int i = 0; i < 30; i++) {
            cluster.client.editAndWait(1, new TableEdit.Add(node(40 + i)));
        }
        cluster.runUntil(
                Duration.ofSeconds(3),
                "the problem is reported",
                () -> problemOf("n1", 1).isPresent());
        assertTrue(problemOf("n1", 1).orElseThrow().message().contains("snapshot"));

        cluster.host(1).fullForSnapshots = false;
        cluster.runUntil(
                Duration.ofSeconds(40),
                "the problem is resolved",
                () -> problemOf("n1", 1).isEmpty());
        assertTrue(cluster.host(1).log.orElseThrow().snapshot().orElseThrow().index() > 20);
    }

    private void start(int size) {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        int[] all = new int[size];
        for (int i = 1; i <= size; i++) {
            if (i > 1) {
                cluster.start(i, false);
            }
            all[i - 1] = i;
        }
        cluster.settle(Duration.ofSeconds(8), all);
        if (size >= 3) {
            cluster.runUntil(
                    Duration.ofSeconds(8),
                    "three voters",
                    () -> status(1).voters().size() == 3);
            cluster.run(Duration.ofSeconds(1)); // until the voter change is complete, n1 alone may be the quorum
        }
    }

    private ClusterStatus status(int viewer) {
        return cluster.host(viewer).snapshot().status();
    }

    private boolean online(int viewer, String name) {
        return status(viewer).nodes().stream()
                .anyMatch(node -> node.name().equals(name) && node.state() == NodeState.ONLINE);
    }

    private Optional<Problem> problemOf(String subject, int viewer) {
        return status(viewer).problems().stream()
                .filter(problem -> problem.subject().equals(subject))
                .findFirst();
    }
}
