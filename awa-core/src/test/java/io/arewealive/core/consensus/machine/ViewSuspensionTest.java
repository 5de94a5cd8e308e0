package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.OFFLINE;
import static io.arewealive.status.NodeState.ONLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clusters that are too large for a JGroups view, in virtual time. {@link LargeClusterTest} has their failure detection. */
@Tag("slow")
class ViewSuspensionTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final int SIZE = 24;

    @Test
    void viewIsSuspendedWhileTheTableHasMoreThanTwentyNodes() {
        var cluster = new LargeCluster(20, 1);
        assertEquals(List.of(), suspended(cluster, cluster.all()));

        cluster.local.start(21, false);
        cluster.local.run(SECOND.dividedBy(2));
        assertEquals(cluster.all(), suspended(cluster, cluster.all()));

        cluster.local.kill(21);
        cluster.local.run(SECOND.multipliedBy(8));
        assertEquals(cluster.all(), suspended(cluster, cluster.all()), "a failure changes nothing");

        cluster.local.client.editAndWait(1, new TableEdit.Delete(LocalCluster.id(21), false));
        cluster.local.run(SECOND.multipliedBy(8));
        assertEquals(List.of(), suspended(cluster, cluster.all()));
        assertEquals(List.of(), cluster.stateChanges(cluster.all(), cluster.all()));
    }

    @Test
    void factsTravelThroughTheTreeInBothDirections() {
        var cluster = new LargeCluster(30, 3);
        long before = cluster.status(26, 26).version().orElseThrow();

        cluster.local.stop(19);
        cluster.local.run(SECOND);
        cluster.local.client.editAndWait(1, new TableEdit.Delete(LocalCluster.id(19), false));
        cluster.local.run(SECOND.multipliedBy(22));
        cluster.local.network.releaseIdleConnections(SECOND.multipliedBy(12));

        assertEquals(OptionalLong.of(before + 1), cluster.status(1, 26).version());
        assertEquals(OptionalLong.of(before + 1), cluster.status(15, 26).version());
        assertEquals(4, cluster.local.network.connectionCount(1), "two voters and two neighbours");
    }

    /** A candidate for a vote must have reported its position to the new leader. */
    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 9})
    void lostVoterIsReplacedWithoutConnectingTheLeaderToAll(int voter) {
        var cluster = new LargeCluster(SIZE, voter);
        cluster.local.kill(voter);
        cluster.local.run(SECOND.multipliedBy(65));

        assertEquals(3, cluster.voters().size());
        assertFalse(cluster.voters().contains(voter));
        cluster.local.run(SECOND.multipliedBy(20));
        cluster.local.network.releaseIdleConnections(SECOND.multipliedBy(12));
        assertTrue(cluster.local.network.connectionCount(cluster.local.leader()) <= 6);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 700, 1_400})
    void nodeWithoutDataHearsOfItsClusterBeforeItBootstrapsAnother(int delayMillis) {
        var cluster = new LargeCluster(SIZE, 4);
        cluster.local.kill(12);
        cluster.local.run(SECOND.plusMillis(delayMillis));

        SimHost wiped = cluster.local.startFirst(LocalCluster.node(12), Duration.ofMillis(500));
        cluster.local.run(SECOND);
        assertEquals(LocalCluster.CLUSTER, wiped.clusterId.orElse(LocalCluster.CLUSTER));
    }

    @Test
    void partitionHealsThatIsolatesFewNodes() {
        var cluster = new LargeCluster(SIZE, 5);
        cluster.partition(List.of(12, 13, 20));
        cluster.local.run(Duration.ofSeconds(10));

        cluster.local.network.heal();

        cluster.await(SECOND.multipliedBy(4), cluster.all(), cluster.all(), ONLINE);
    }

    @Test
    void fewNodesOfManyFindEachOtherAfterRestart() {
        var cluster = new LargeCluster(SIZE, 6);
        List<Integer> running = List.of(1, 5, 9, 20);
        cluster.local.network.together(() -> cluster.all().forEach(cluster.local::kill));
        cluster.local.network.together(() -> running.forEach(number -> cluster.local.boot(cluster.local.host(number))));

        cluster.await(SECOND.multipliedBy(10), running, cluster.allExcept(running), OFFLINE);
        cluster.assertShown(running, running, ONLINE);
    }

    @Test
    void observersFindEachOtherAfterRestartWithoutVoters() {
        var cluster = new LargeCluster(SIZE, 7);
        List<Integer> observers = cluster.allExcept(cluster.voters());
        cluster.local.network.together(() -> cluster.all().forEach(cluster.local::kill));
        cluster.local.network.together(
                () -> observers.forEach(number -> cluster.local.boot(cluster.local.host(number))));

        cluster.await(SECOND.multipliedBy(10), observers, observers, ONLINE);
    }

    /** An observer that has given up its log must not keep pulling from former voters, or from others that have no log either. */
    @ParameterizedTest
    @ValueSource(ints = {8, 9})
    void allObserversFollowTheNodeOnWhichTheClusterIsRecovered(int seed) {
        var cluster = new LargeCluster(SIZE, seed);
        List<Integer> voters = cluster.voters();
        List<Integer> observers = cluster.allExcept(voters);
        cluster.local.network.together(() -> voters.forEach(cluster.local::kill));
        cluster.local.run(SECOND.multipliedBy(5));
        cluster.local.kill(12);
        cluster.local.recover(12);
        cluster.local.boot(cluster.local.host(12));

        cluster.local.runUntil(
                SECOND.multipliedBy(15),
                "all have a quorum in the new epoch",
                () -> observers.stream()
                        .map(cluster.local::host)
                        .allMatch(host -> host.epoch.equals(cluster.local.host(12).epoch)
                                && host.published
                                        .filter(it -> it.status().quorum())
                                        .isPresent()));
        cluster.await(SECOND.multipliedBy(5), observers, observers, ONLINE);
    }

    private static List<Integer> suspended(LargeCluster cluster, List<Integer> numbers) {
        return numbers.stream()
                .filter(number -> cluster.local.host(number).isViewSuspended)
                .toList();
    }
}
