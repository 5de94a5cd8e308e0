package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.discovery.ClusterEntry;
import io.arewealive.core.consensus.discovery.DiscoveryRow;
import io.arewealive.core.consensus.discovery.InstanceEntry;
import io.arewealive.core.consensus.discovery.Lineage;
import io.arewealive.core.consensus.raft.Epoch;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.core.simulation.SimTieBreaker;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Nodes that find each other through a database, in virtual time. */
class DatabaseDiscoveryTest {
    private static final Duration SOON = Duration.ofSeconds(5);
    private static final Duration LONG = SimDatabase.TIMEOUT.multipliedBy(4);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    @Test
    @Tag("slow")
    void simultaneousStartsFormOneCluster() {
        for (int seed = 0; seed < 50; seed++) {
            var nodes = new LocalCluster(seed);
            var table = new SimDatabase(nodes, seed);
            table.faultPercent = seed % 3 * 10;
            int[] numbers = IntStream.rangeClosed(1, 1 + seed % 7).toArray();

            table.start(numbers);

            nodes.settle(table.faultPercent == 0 ? SOON : Duration.ofMinutes(5), numbers);
            assertEquals(
                    1,
                    nodes.hosts.values().stream()
                            .map(host -> host.clusterId)
                            .distinct()
                            .count(),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("slow")
    void clusterContinuesWhileTheDatabaseIsDown(boolean recover) {
        database.recover = recover;
        startThree();
        long term = status(1).term();

        database.disconnect(1, 2, 3);
        cluster.run(LONG);

        write(1, "key");
        assertEquals(term, status(1).term());
        assertProblem(1, "awa_discovery cannot be used: connection refused");
        database.cutOff.clear();
        cluster.run(SOON);
        assertEquals(List.of(), status(1).problems());
    }

    @Test
    void restartedNodeRejoinsWhileTheDatabaseIsDown() {
        startThree();
        database.disconnect(1, 2, 3);

        cluster.kill(2);
        cluster.boot(cluster.host(2));

        cluster.settle(SOON, 1, 2, 3);
    }

    @Test
    void idleNodesMakeFourRequestsWithinTheTimeout() {
        startThree();
        database.requests = 0;

        cluster.run(SimDatabase.TIMEOUT);

        assertTrue(database.requests <= 3 * 4, "requests: " + database.requests);
    }

    @ParameterizedTest
    @CsvSource({"1, 100", "2, 100", "3, 100", "1, 1500", "2, 1500", "3, 1500"})
    @Tag("slow")
    void restartedNodeVotesAgainAtOnce(int restarted, long downMillis) {
        cluster.witness = Optional.of(new SimTieBreaker(1));
        startThree();
        int viewer = restarted % 3 + 1;
        cluster.stop(restarted);
        cluster.run(Duration.ofMillis(downMillis));

        cluster.boot(cluster.host(restarted));

        cluster.runUntil(
                Duration.ofSeconds(2),
                "three voters",
                () -> status(viewer).voters().size() == 3);
    }

    @Test
    void pairRemainsUntilTheThirdNodeHasCaughtUp() {
        cluster.witness = Optional.of(new SimTieBreaker(1));
        database.start(1, 2);
        cluster.settle(SOON, 1, 2);
        cluster.runUntil(SOON, "a pair", () -> status(1).voters().size() == 2);
        database.start(3);
        cluster.runUntil(
                SOON,
                "the third row",
                () -> status(1).nodes().size() == 3 || status(2).nodes().size() == 3);

        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        cluster.run(Duration.ofSeconds(2));
        assertEquals(List.of("n1", "n2"), status(1).voters());

        cluster.network.heal();
        cluster.runUntil(SOON, "three voters", () -> status(1).voters().size() == 3);
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void rollingReplacementKeepsAllWrites(boolean killed) {
        startThree();
        for (int old = 1; old <= 3; old++) {
            write(old, "key" + old);
            if (killed) {
                cluster.kill(old);
            } else {
                cluster.stop(old);
            }
            database.start(old + 3);
            cluster.run(Duration.ofSeconds(20));
        }

        assertTrue(has(4, "key1") && has(5, "key2") && has(6, "key3"));
        assertEquals(
                killed ? List.of(ProblemCode.INSTANCES_CRASHING) : List.of(),
                status(4).problems().stream().map(Problem::code).toList());
        assertEquals(5, database.rows.size(), database.rows::toString);
    }

    @Test
    void ephemeralVoterIsReplacedSoonAlsoWithoutDatabase() {
        var nodes = new LocalCluster(1);
        IntStream.rangeClosed(1, 3)
                .forEach(number -> nodes.start(LocalCluster.node(number, Lifetime.EPHEMERAL), number == 1));
        nodes.run(SOON);

        nodes.kill(1);
        nodes.start(LocalCluster.node(4, Lifetime.EPHEMERAL), false);
        nodes.run(Duration.ofSeconds(10));

        assertEquals(
                List.of("n2", "n3", "n4"), nodes.host(2).snapshot().status().voters());
    }

    @ParameterizedTest
    @ValueSource(ints = {-400, 0, 400})
    void newInstancesFormTheClusterWithGreaterTokensAfterAllWereKilled(int clockJumpDays) {
        cluster.clockMillis = Instant.parse("2030-01-01T00:00:00Z").toEpochMilli();
        startThree();
        write(1, "key");
        long token = grant(1);
        IntStream.of(1, 2, 3).forEach(cluster::kill);
        cluster.clockMillis += Duration.ofDays(clockJumpDays).toMillis();

        database.start(4, 5, 6);

        assertTrue(cluster.settle(LONG, 4, 5, 6).compareTo(SimDatabase.TIMEOUT) >= 0);
        assertTrue(grant(4) > token);
        cluster.boot(cluster.host(1));
        cluster.settle(LONG, 1, 4, 5, 6);
        assertFalse(has(1, "key"));
    }

    @Test
    void formerOnlyVoterDoesNotLeadAfterTheClusterWasFormedAgain() {
        database.start(1);
        cluster.settle(SOON, 1);
        cluster.kill(1);
        database.start(2);
        cluster.settle(LONG, 2);
        cluster.network.cut(1, 2);
        database.disconnect(1);

        cluster.boot(cluster.host(1));

        assertFalse(cluster.client.writeAndWait(1, new KvWrite.Grant(SOON)).isDone());
        database.cutOff.clear();
        cluster.run(LONG);
        assertFalse(cluster.client.writeAndWait(1, new KvWrite.Grant(SOON)).isDone());
    }

    @Test
    void instanceThatCannotReachTheRegisteredOnesFormsNoCluster() {
        startThree();
        IntStream.of(1, 2, 3).forEach(other -> cluster.network.cut(4, other));

        database.start(4);
        cluster.run(LONG);

        assertProblem(4, "n3 at 127.0.0.1:7803, where cluster");
    }

    @Test
    @Tag("slow")
    void timeWithoutTheDatabaseDoesNotCountAsSilence() {
        startThree();
        IntStream.of(1, 2, 3).forEach(other -> cluster.network.cut(4, other));
        database.start(4);
        cluster.run(SOON);
        database.disconnect(1, 2, 3, 4);
        cluster.run(LONG);

        database.cutOff.remove(LocalCluster.id(4));
        cluster.run(SimDatabase.TIMEOUT.minusSeconds(1));

        assertEquals(Optional.empty(), cluster.host(4).clusterId);
    }

    @Test
    void permanentNodesAreAwaited() {
        cluster.join(LocalCluster.node(1), false);
        cluster.run(SOON);
        write(1, "key");
        cluster.kill(1);

        database.start(2);
        cluster.run(LONG);

        assertProblem(2, "the permanent nodes at 127.0.0.1:7801 have the data");
        cluster.boot(cluster.host(1));
        cluster.settle(SOON, 1, 2);
        assertTrue(has(2, "key"));
    }

    @Test
    @Tag("slow")
    void lostQuorumWaitsUntilRecoveryIsEnabled() {
        startThree();
        write(3, "key");
        cluster.kill(1);
        cluster.kill(2);
        database.start(4, 5);
        cluster.run(LONG);
        cluster.kill(3);
        cluster.boot(cluster.host(3));
        cluster.run(LONG);
        assertProblem(3, "awa.discovery.recover=true");
        assertProblem(4, "awa.discovery.recover=true");

        database.recover = true;
        cluster.kill(3);
        cluster.boot(cluster.host(3));

        cluster.settle(LONG, 3, 4, 5);
        assertTrue(has(5, "key"));
        cluster.run(LONG);
        assertEquals(List.of("n3", "n4", "n5"), status(3).voters());
        assertEquals(List.of(), status(3).problems());
    }

    @Test
    void minorityDoesNotRecoverWhileTheMajorityReachesTheDatabase() {
        database.recover = true;
        startThree();

        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        cluster.run(LONG);

        write(1, "key");
        assertEquals(Epoch.FIRST, cluster.host(3).epoch);
    }

    @Test
    void isolatedMajorityStopsLongBeforeTheMinorityRecovers() {
        database.recover = true;
        startThree();
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        database.disconnect(1, 2);

        cluster.run(SimDatabase.TIMEOUT.dividedBy(2).plusMillis(200));

        assertEquals(Epoch.FIRST, cluster.host(3).epoch);
        assertProblem(1, "cannot reach the database or some of the other nodes");
        assertFalse(cluster.client.writeAndWait(1, new KvWrite.Grant(SOON)).isDone());
        cluster.settle(LONG, 3);
        cluster.network.heal();
        database.cutOff.clear();
        cluster.settle(LONG, 1, 2, 3);
    }

    /** The majority no longer monitors that node, but it has data and may recover the cluster. */
    @Test
    void majorityWithoutDatabaseStopsWhileDeletedNodeWaitsInTheTable() {
        database.recover = true;
        startThree();
        cluster.network.cut(1, 3);
        cluster.network.cut(2, 3);
        database.disconnect(3);
        cluster.runUntil(LONG, "the deletion", () -> status(1).nodes().size() == 2);
        database.cutOff.clear();
        cluster.run(SOON);
        write(1, "key");

        database.disconnect(1, 2);
        cluster.run(SimDatabase.TIMEOUT.dividedBy(2).plusMillis(200));

        assertProblem(1, "cannot reach the database or some of the other nodes");
    }

    @Test
    void nodeThatHasLeftDoesNotStopTheOthersWhileTheDatabaseIsDown() {
        database.recover = true;
        IntStream.of(1, 2, 3).forEach(number -> cluster.join(LocalCluster.node(number), false));
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(SOON);
        cluster.stop(3);

        database.disconnect(1, 2);
        cluster.run(LONG);

        write(1, "key");
    }

    /** In the same transaction, which therefore fails if one of them has just returned. */
    @Test
    void newClusterDeletesTheRowsOfGoneNodesWhenItForms() {
        startThree();
        IntStream.of(1, 2, 3).forEach(cluster::kill);
        DiscoveryRow previous = database.rows.get(ClusterEntry.KEY);

        database.start(4);
        cluster.runUntil(LONG, "the new epoch", () -> !previous.equals(database.rows.get(ClusterEntry.KEY)));

        assertEquals(
                Set.of(ClusterEntry.KEY, Lineage.KEY, InstanceEntry.keyOf(LocalCluster.id(4))), database.rows.keySet());
    }

    /** Each node in turn is deleted while it is away, and must then fetch the log from a node that it once suspected. */
    @Test
    void deletedNodesReturn() {
        cluster.witness = Optional.of(new SimTieBreaker(1));
        database.start(1, 2);
        for (int away = 1; away <= 2; away++) {
            cluster.run(SOON);
            cluster.host(away).frozen = true;
            cluster.network.cut(1, 2);
            cluster.run(SimDatabase.TIMEOUT.multipliedBy(2));
            assertEquals(1, status(3 - away).nodes().size());

            cluster.network.heal();
            cluster.host(away).frozen = false;

            cluster.settle(LONG, 1, 2);
        }
    }

    @Test
    void emptiedTableIsFilledAgain() {
        startThree();
        Set<String> keys = Set.copyOf(database.rows.keySet());

        database.rows.clear();
        cluster.run(SOON);

        assertEquals(keys, database.rows.keySet());
        assertEquals(Epoch.FIRST, cluster.host(1).epoch);
    }

    @Test
    void nodeOfAnotherClusterWithTheSameNameDecidesNothing() {
        database.start(1);
        cluster.settle(SOON, 1);

        cluster.start(2, true);
        cluster.run(LONG);

        assertProblem(2, "the database and the data directory belong to different clusters");
        assertFalse(status(2).quorum());
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "1", "2 x", "1 not-an-id 1 x 0"})
    void unreadableRowIsReportedAndKept(String content) {
        database.rows.put("cluster", new DiscoveryRow("cluster", 1, content));

        database.start(1);
        cluster.run(SOON);

        assertProblem(1, "is damaged, or was written by a newer version");
        assertEquals(content, database.rows.get("cluster").content());
    }

    private void startThree() {
        database.start(1, 2, 3);
        cluster.settle(SOON, 1, 2, 3);
        cluster.run(SOON);
        assertEquals(3, status(1).voters().size());
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }

    private void write(int number, String key) {
        cluster.client
                .writeAndWait(number, new KvWrite.Set(key, KvValue.of("value"), 0))
                .orElseThrow();
    }

    private long grant(int number) {
        return cluster.client
                .writeAndWait(number, new KvWrite.Grant(SOON))
                .orElseThrow()
                .lease();
    }

    private boolean has(int number, String key) {
        return cluster.host(number).snapshot().keys().view().find(key).isPresent();
    }

    private void assertProblem(int number, String text) {
        assertTrue(status(number).problems().toString().contains(text), cluster::describe);
    }
}
