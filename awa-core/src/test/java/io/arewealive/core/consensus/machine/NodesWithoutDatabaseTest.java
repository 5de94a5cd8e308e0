package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.discovery.QuorumSetting;
import io.arewealive.core.consensus.step.QuorumNeed;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimDatabase;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.status.ClusterStatus;
import io.arewealive.status.ProblemCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Servers and instances without a database, in a cluster whose node 1 has a database. */
@Tag("slow")
class NodesWithoutDatabaseTest {
    private static final Duration SOON = Duration.ofSeconds(4);
    private static final Duration LONG = SimDatabase.TIMEOUT.multipliedBy(3);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimDatabase database = new SimDatabase(cluster, 1);

    NodesWithoutDatabaseTest() {
        database.quorum = QuorumSetting.MIXED;
        cluster.useDefaultProfile(4_096);
        database.start(1);
        cluster.run(SOON);
        assertTrue(write(1, "first"));
    }

    @Test
    void serverJoinsAsAnObserverAndTheDataSurvivesTheNight() {
        startServers(1, QuorumNeed.NONE);
        assertEquals(List.of("n1"), status(2).voters());
        assertTrue(write(2, "second"));

        assertTrue(cluster.stop(1).toMillis() < 1_000);
        cluster.stop(2);
        database.start(3);

        cluster.settle(SOON, 3);
        assertTrue(has(3, "first") && has(3, "second"));
    }

    @Test
    void serverDoesNotBlameTheDatabaseForSlowDisks() {
        List.of(2, 3).forEach(database::start);
        database.startWithout(LocalCluster.node(4), QuorumNeed.NONE);
        cluster.run(LONG);
        cluster.syncNanos = Duration.ofMinutes(1).toNanos();
        cluster.client.write(1, cluster.client.newCommandId(1), new KvWrite.Set("key", KvValue.of("value"), 0), LONG);

        cluster.runUntil(
                Duration.ofSeconds(50),
                "a stall",
                () -> status(4).problems().stream().anyMatch(each -> each.code() == ProblemCode.WRITES_STALLED));

        assertFalse(status(4).problems().toString().contains("the database fails"), cluster::describe);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3})
    void upgradeOfTheServersBringsTheDatabaseBack(int servers) {
        startServers(servers, QuorumNeed.OWN_WORK);
        cluster.stop(1);
        cluster.run(SOON);
        database.start(9);
        cluster.run(LONG);
        assertEquals(List.of(), database.storedKeys(List.of("first")));

        for (int number = 2; number < 2 + servers; number++) {
            cluster.stop(number);
            cluster.host(number).withoutDatabase = Optional.of(QuorumNeed.NONE);
            cluster.boot(cluster.host(number));
            cluster.run(SOON);
        }
        cluster.run(LONG);

        assertEquals(List.of("n9"), status(2).voters(), cluster::describe);
        assertEquals(List.of("first"), database.storedKeys(List.of("first")));
        assertEquals(
                1,
                database.rows.keySet().stream()
                        .filter(key -> key.startsWith("node/"))
                        .count());
    }

    /** The server may run an earlier version, whose work is unknown. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void serverWithOwnWorkKeepsItsQuorumAndEmptyInstancesWaitForIt(boolean isEarlier) {
        database.startWithout(LocalCluster.node(2), isEarlier ? QuorumNeed.NONE : QuorumNeed.OWN_WORK);
        cluster.host(2).protocol = isEarlier ? Protocol.OLDEST_SUPPORTED : Protocol.VERSION;
        cluster.run(SOON);
        cluster.stop(1);
        assertTrue(write(2, "second"));
        cluster.stop(2);

        database.start(3);
        cluster.run(LONG);
        assertFalse(status(3).quorum());
        assertTrue(status(3).problems().toString().contains("permanent nodes at 127.0.0.1:7802"), cluster::describe);

        cluster.boot(cluster.host(2));
        cluster.settle(SOON, 2, 3);
        assertTrue(has(3, "first") && has(3, "second"));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void applicationSwitchesToAnAddressListAndBack(int size) {
        IntStream.rangeClosed(2, size).forEach(database::start);
        cluster.run(SOON);

        for (int old = 1; old <= 2 * size; old++) {
            if (old <= size) {
                database.startWithout(LocalCluster.node(old + size, Lifetime.EPHEMERAL), QuorumNeed.APPLICATION);
            } else {
                database.start(old + size);
            }
            cluster.run(SOON);
            cluster.stop(old);
            cluster.run(SOON);

            assertTrue(write(old + size, "key") && has(old + size, "first"), cluster::describe);
            assertEquals(
                    old < size || old == 2 * size,
                    !database.storedKeys(List.of("first")).isEmpty(),
                    "n" + old);
        }
    }

    private void startServers(int count, QuorumNeed need) {
        IntStream.range(2, 2 + count).forEach(number -> database.startWithout(LocalCluster.node(number), need));
        cluster.run(LONG);
    }

    private ClusterStatus status(int number) {
        return cluster.host(number).snapshot().status();
    }

    private boolean write(int number, String key) {
        return cluster.client
                .writeAndWait(number, new KvWrite.Set(key, KvValue.of("value"), 0))
                .isDone();
    }

    private boolean has(int number, String key) {
        return cluster.host(number).snapshot().keys().view().find(key).isPresent();
    }
}
