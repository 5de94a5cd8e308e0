package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.OFFLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.EventType;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.kv.Reading;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the log reaches the observers of a large cluster, in virtual time. */
@Tag("slow")
class PullTreeTest {

    private static final int SIZE = 32;
    private static final Duration AT_ONCE = Duration.ofMillis(20);
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final Duration RENEWAL = Duration.ofMillis(450);

    private final LargeCluster cluster = new LargeCluster(SIZE, 1);
    private final LocalCluster local = cluster.local;

    @Test
    void leaderServesNobodyAndLaterObserversPullFromEarlierOnes() {
        Map<Integer, Long> served =
                observers().stream().collect(Collectors.groupingBy(this::upstreamOf, Collectors.counting()));

        assertFalse(served.containsKey(local.leader()), served::toString);
        assertEquals(SIZE - 3 - SizeLimits.STANDARD.firstTier(), secondTier().size(), served::toString);
        secondTier().forEach(leaf -> assertTrue(cluster.voters().contains(upstreamOf(upstreamOf(leaf)))));
    }

    @Test
    void renewalsReachIdleObserversInBatchesAndOtherWritesAtOnce() {
        long lease = grant(1);
        local.run(Duration.ofSeconds(3));
        local.hosts.values().forEach(host -> host.writeCount = 0);

        for (int i = 0; i < 40; i++) {
            assertTrue(local.client.writeAndWait(1, new KvWrite.Renew(lease)).isDone());
            local.run(RENEWAL);
        }

        for (int observer : observers()) {
            long writes = local.host(observer).writeCount;
            assertTrue(writes >= 1 && writes <= 4, "n" + observer + " wrote " + writes + " times");
        }
        local.client.writeAndWait(1, new KvWrite.Set("key", KvValue.of("value"), 0));
        local.run(AT_ONCE);
        cluster.all()
                .forEach(number -> assertEquals(1, local.host(number).keyChanges.size(), "n" + number));
        assertEquals(List.of(), quorumEvents(cluster.all()));
    }

    @Test
    void writesInQuickSuccessionDoNotWaitForDeferredPulls() {
        for (int i = 1; i <= 20; i++) {
            local.client.writeAndWait(1, new KvWrite.Set("first", KvValue.of("value"), 0));
            local.client.writeAndWait(1, new KvWrite.Set("second", KvValue.of("value"), 0));
            local.run(AT_ONCE);

            for (int number : cluster.all()) {
                assertEquals(2 * i, local.host(number).keyChanges.size(), "n" + number);
            }
            local.run(Duration.ofMillis(97L * i));
        }
    }

    @Test
    void clientsOfAnIdleObserverDoNotWaitForWithheldEntries() {
        long lease = grant(1);
        for (int leaf : secondTier().subList(0, 3)) {
            local.run(Duration.ofSeconds(4));
            local.client.writeAndWait(1, new KvWrite.Renew(lease));
            long begin = local.nanos();
            assertInstanceOf(Reading.Found.class, local.client.read(leaf, "key", SECOND));
            assertTrue(local.nanos() - begin < AT_ONCE.toNanos(), "read on n" + leaf);

            local.run(Duration.ofSeconds(4));
            begin = local.nanos();
            assertTrue(local.client.writeAndWait(leaf, new KvWrite.Renew(lease)).isDone());
            assertTrue(local.nanos() - begin < AT_ONCE.toNanos(), "renewal on n" + leaf);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, true", "1, false", "2, true", "2, false"})
    void lossOfAnUpstreamNodeIsKnownInTimeAndCostsNoQuorum(int hops, boolean isKilled) {
        int leaf = secondTier().get(0);
        int victim = hops == 1 ? upstreamOf(leaf) : upstreamOf(upstreamOf(leaf));
        List<Integer> others = cluster.allExcept(List.of(victim));

        if (isKilled) {
            local.kill(victim);
        } else {
            local.host(victim).frozen = true;
        }

        cluster.await(isKilled ? AT_ONCE : SECOND, others, List.of(victim), OFFLINE);
        local.run(Duration.ofSeconds(4));
        assertEquals(List.of(), quorumEvents(others));
        assertEquals(List.of(), cluster.stateChanges(others, others));
    }

    @Test
    void observerLeavesItsUpstreamNodeForBadLinkAndReturnsLater() {
        int leaf = secondTier().get(0);
        int upstream = upstreamOf(leaf);

        local.network.cut(leaf, upstream);
        local.run(Duration.ofSeconds(4));
        assertTrue(observers().contains(upstreamOf(leaf)) && upstreamOf(leaf) != upstream);
        assertEquals(List.of(), quorumEvents(cluster.all()));

        local.network.heal();
        local.run(Duration.ofSeconds(32));
        assertEquals(upstream, upstreamOf(leaf));
    }

    @Test
    void electionDoesNotSendTheSecondTierToTheVoters() {
        List<Integer> leaves = secondTier();
        Map<Integer, Integer> before = leaves.stream().collect(Collectors.toMap(leaf -> leaf, this::upstreamOf));
        leaves.forEach(leaf -> local.host(leaf).pulledFrom.clear());

        local.kill(local.leader());
        local.run(Duration.ofSeconds(3));

        leaves.forEach(leaf -> assertEquals(List.of(LocalCluster.id(before.get(leaf))), local.host(leaf).pulledFrom));
    }

    @Test
    void lostVoterIsReplacedAfterAnElectionAlthoughObserversLag() {
        long lease = grant(1);
        int previous = local.leader();
        int writer = cluster.voters().stream()
                .filter(voter -> voter != previous)
                .findFirst()
                .orElseThrow();
        local.kill(previous);

        for (int i = 0; i < 140; i++) {
            local.client.writeAndWait(writer, new KvWrite.Renew(lease));
            local.run(RENEWAL);
        }

        assertFalse(cluster.voters().contains(previous), cluster.voters()::toString);
        assertEquals(3, cluster.voters().size());
    }

    private long grant(int number) {
        return ((Outcome.Done) local.client.writeAndWait(number, new KvWrite.Grant(Duration.ofMinutes(5)))).lease();
    }

    private List<Integer> observers() {
        return cluster.allExcept(cluster.voters());
    }

    private List<Integer> secondTier() {
        return observers().stream()
                .filter(observer -> !cluster.voters().contains(upstreamOf(observer)))
                .toList();
    }

    private int upstreamOf(int number) {
        List<NodeId> asked = local.host(number).pulledFrom;
        return (int) asked.get(asked.size() - 1).value().getLeastSignificantBits();
    }

    private List<String> quorumEvents(List<Integer> viewers) {
        return viewers.stream()
                .flatMap(viewer -> local.host(viewer).events.stream()
                        .filter(event -> event.type() == EventType.QUORUM)
                        .map(event -> "n" + viewer + ": " + event.message()))
                .toList();
    }
}
