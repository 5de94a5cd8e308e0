package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.id;
import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.nodetable.TableEdit;
import io.arewealive.core.consensus.raft.IncarnationHistory;
import io.arewealive.core.consensus.step.TieBreakerRecord;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimTieBreaker;
import io.arewealive.core.storage.log.MemoryDisk;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.Lifetime;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Two nodes with a tie-breaker outside of the cluster. */
@Tag("C18")
class TwoNodeQuorumTest {

    private static final Duration SOON = Duration.ofSeconds(10);

    private final LocalCluster cluster = new LocalCluster(1);
    private final SimTieBreaker tieBreaker = new SimTieBreaker(2);

    @BeforeEach
    void start() {
        cluster.witness = Optional.of(tieBreaker);
        cluster.start(1, true);
        cluster.start(2, false);
        awaitBoth();
    }

    private boolean recordNames(Optional<NodeId> alone) {
        return tieBreaker.record.map(TieBreakerRecord::alone).equals(Optional.of(alone));
    }

    private void awaitBoth() {
        cluster.settle(SOON, 1, 2);
        cluster.runUntil(SOON, "the record says both", () -> recordNames(Optional.empty()));
    }

    private Outcome set(int node, String value) {
        return cluster.client.writeAndWait(node, new KvWrite.Set("key", KvValue.of(value), 0));
    }

    private String valueAt(int node) {
        return cluster.host(node)
                .snapshot()
                .keys()
                .view()
                .find("key")
                .orElseThrow()
                .value()
                .text();
    }

    private String problems(int node) {
        return cluster.host(node).snapshot().status().problems().toString();
    }

    @Test
    void editsContinueWithinHalfASecondAfterLossOfEitherNode() {
        for (int lost : new int[] {cluster.leader(), 3 - cluster.leader()}) {
            int left = 3 - lost;
            cluster.kill(lost);
            long begin = cluster.nanos();

            assertInstanceOf(Outcome.Done.class, set(left, "after " + lost));

            assertTrue(cluster.nanos() - begin < 500_000_000, (cluster.nanos() - begin) / 1_000_000 + " ms");
            assertTrue(recordNames(Optional.of(id(left))));
            cluster.boot(cluster.host(lost));
            awaitBoth();
        }
    }

    @Test
    void gracefulStopOfEitherNodeDelaysNoEdit() {
        for (int stops : new int[] {cluster.leader(), 3 - cluster.leader()}) {
            cluster.stop(stops);
            long begin = cluster.nanos();

            assertInstanceOf(Outcome.Done.class, set(3 - stops, "after " + stops));

            assertTrue(cluster.nanos() - begin < 100_000_000, (cluster.nanos() - begin) / 1_000_000 + " ms");
            assertEquals(
                    List.of(),
                    cluster.host(stops).logLines.stream()
                            .filter(each -> each.contains("stopping this node"))
                            .toList());
            cluster.boot(cluster.host(stops));
            awaitBoth();
        }
    }

    @Test
    void oneNodeContinuesAfterPartitionAndTheOtherReportsIt() {
        cluster.network.cut(1, 2);
        cluster.runUntil(SOON, "one node continues", () -> !recordNames(Optional.empty()));
        int left = tieBreaker.record.orElseThrow().alone().equals(Optional.of(id(1))) ? 1 : 2;

        assertInstanceOf(Outcome.Done.class, set(left, "alone"));
        assertFalse(set(3 - left, "not") instanceof Outcome.Done);

        assertTrue(
                problems(3 - left).contains("the tie-breaker lets the other node continue alone: n" + left),
                problems(3 - left));
        assertTrue(problems(3 - left).contains("awa recover --force --data /data"), problems(3 - left));
        cluster.network.heal();
        awaitBoth();
        cluster.runUntil(SOON, "the other node has caught up", () -> "alone".equals(valueAt(3 - left)));
    }

    @Test
    void onlyTheNodeThatWasAloneContinuesAfterRestart() {
        cluster.kill(1);
        assertInstanceOf(Outcome.Done.class, set(2, "alone"));
        cluster.kill(2);

        cluster.boot(cluster.host(1));
        cluster.run(SOON);
        assertFalse(set(1, "not") instanceof Outcome.Done);
        cluster.kill(1);
        cluster.boot(cluster.host(2));

        assertInstanceOf(Outcome.Done.class, set(2, "again"));
    }

    @Test
    void bothContinueWithoutTieBreakerAndReportTheRisk() {
        tieBreaker.isUnavailable = true;
        cluster.runUntil(
                Duration.ofSeconds(15),
                "the problem is reported",
                () -> problems(1).contains("losing n2 would block writes"));
        assertInstanceOf(Outcome.Done.class, set(1, "both"));

        cluster.kill(2);
        assertFalse(set(1, "not") instanceof Outcome.Done);
        tieBreaker.isUnavailable = false;

        cluster.run(Duration.ofSeconds(2));
        assertInstanceOf(Outcome.Done.class, set(1, "alone"));
    }

    @Test
    void onlyTheNodeThatWasAloneClaimsRecordFromBackup() {
        cluster.kill(1);
        assertInstanceOf(Outcome.Done.class, set(2, "alone"));
        Optional<TieBreakerRecord> both = tieBreaker.record.map(
                now -> new TieBreakerRecord(now.number() - 1, now.epoch(), now.starts(), Optional.empty()));
        cluster.network.cut(1, 2);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);

        cluster.host(2).frozen = true;
        tieBreaker.record = both;
        cluster.run(Duration.ofSeconds(2));

        assertTrue(problems(1).contains("outdated record"), problems(1));
        assertEquals(both, tieBreaker.record);
        cluster.host(2).frozen = false;
        cluster.runUntil(
                Duration.ofSeconds(15),
                "the node that was alone has written the record again",
                () -> recordNames(Optional.of(id(2))));
        assertInstanceOf(Outcome.Done.class, set(2, "still"));
    }

    @Test
    void correctsRecordFromBackupThatNamesTheNodeThatWasNotAloneLast() {
        cluster.kill(2);
        assertInstanceOf(Outcome.Done.class, set(1, "first"));
        Optional<TieBreakerRecord> backup = tieBreaker.record;
        cluster.boot(cluster.host(2));
        awaitBoth();
        cluster.kill(1);
        assertInstanceOf(Outcome.Done.class, set(2, "last"));
        cluster.network.cut(1, 2);
        cluster.boot(cluster.host(1));
        cluster.run(SOON);

        tieBreaker.record = backup;
        cluster.run(Duration.ofSeconds(12));
        assertFalse(set(1, "not") instanceof Outcome.Done);
        cluster.network.heal();

        awaitBoth();
        cluster.runUntil(SOON, "no problem", () -> (problems(1) + problems(2)).equals("[][]"));
        cluster.kill(2);
        assertInstanceOf(
                Outcome.Done.class, cluster.client.writeAndWait(1, new KvWrite.Set("other", KvValue.of("alone"), 0)));
        assertEquals("last", valueAt(1));
    }

    /** As if the follower had written the newest record, which a backup replaced before the leader read it. */
    @Test
    void replacesRecordThatOnlyTheFollowerKnowsAsOutdated() {
        int follower = 3 - cluster.leader();
        TieBreakerRecord now = tieBreaker.record.orElseThrow();
        cluster.host(follower)
                .seenRecord(new TieBreakerRecord(now.number() + 3, now.epoch(), now.starts(), Optional.empty()));

        cluster.runUntil(
                Duration.ofSeconds(15),
                "the problem is reported",
                () -> problems(follower).contains("outdated record"));

        cluster.runUntil(
                SOON, "the problem is resolved", () -> problems(follower).equals("[]"));
        cluster.kill(cluster.leader());
        assertInstanceOf(Outcome.Done.class, set(follower, "alone"));
    }

    @Test
    @Tag("slow")
    void threeNodesVoteUntilTheThirdIsDeleted() {
        cluster.start(3, false);
        cluster.runUntil(SOON, "three voters", () -> voters() == 3);
        long number = tieBreaker.record.orElseThrow().number();
        cluster.kill(3);
        assertInstanceOf(Outcome.Done.class, set(1, "two of three"));
        assertEquals(number, tieBreaker.record.orElseThrow().number());

        assertInstanceOf(Outcome.Done.class, cluster.client.editAndWait(1, new TableEdit.Delete(id(3), true)));
        cluster.runUntil(SOON, "two voters", () -> voters() == 2);
        cluster.run(Duration.ofSeconds(1));
        cluster.kill(1);

        assertInstanceOf(Outcome.Done.class, set(2, "alone"));
    }

    @Test
    void olderDataDirectoryDoesNotContinueAlone() {
        MemoryDisk copy = ((MemoryDisk) cluster.host(2).disk).copy();
        IncarnationHistory copiedStarts = cluster.host(2).starts;
        cluster.kill(2);
        cluster.boot(cluster.host(2));
        long start = cluster.host(2).starts.last();
        cluster.runUntil(
                SOON,
                "the record contains the start",
                () -> recordNames(Optional.empty())
                        && tieBreaker.record.orElseThrow().starts().containsValue(start));
        assertInstanceOf(Outcome.Done.class, set(1, "not in the copy"));
        cluster.kill(1);
        cluster.kill(2);

        cluster.host(2).disk = copy;
        cluster.host(2).starts = copiedStarts;
        cluster.boot(cluster.host(2));
        cluster.run(SOON);

        assertFalse(set(2, "lost") instanceof Outcome.Done);
        assertTrue(problems(2).contains("older than this node's last startup"), problems(2));
    }

    @Test
    void nodesWithDifferentTieBreakersKeepOneVoter() {
        var nodes = new LocalCluster(3);
        var separateTieBreaker = new SimTieBreaker(4);
        separateTieBreaker.isSplit = true;
        nodes.witness = Optional.of(separateTieBreaker);
        nodes.start(1, true);
        nodes.start(2, false);
        nodes.settle(SOON, 1, 2);

        nodes.run(SOON);

        assertEquals(1, nodes.host(1).snapshot().status().voters().size());
        assertEquals(Optional.empty(), separateTieBreaker.record);
    }

    /** As in services that embed AWA. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8})
    void eitherOfTwoEphemeralNodesMayStopOrCrash(int seed) {
        var services = new LocalCluster(seed);
        var serviceTieBreaker = new SimTieBreaker(4);
        services.witness = Optional.of(serviceTieBreaker);
        services.start(node(1, Lifetime.EPHEMERAL), true);
        services.start(node(2, Lifetime.EPHEMERAL), false);
        for (int round = 0; round < 4; round++) {
            services.settle(SOON, 1, 2);
            services.runUntil(
                    SOON,
                    "two voters and no problem",
                    () -> services.hosts.values().stream()
                            .allMatch(host -> host.snapshot().status().voters().size() == 2
                                    && host.snapshot().status().problems().isEmpty()));
            int stopped = 1 + round % 2;
            if (round < 2) {
                services.stop(stopped);
            } else {
                services.kill(stopped);
            }

            Outcome outcome =
                    services.client.writeAndWait(3 - stopped, new KvWrite.Set("key", KvValue.of("round " + round), 0));

            assertInstanceOf(Outcome.Done.class, outcome, "round " + round);
            services.boot(services.host(stopped));
        }
    }

    @Test
    void lateClaimOfLostNodeDoesNotBlockTheOther() {
        pauseWhileTieBreakerHangs();
        cluster.kill(1);
        cluster.run(Duration.ofSeconds(20));

        assertInstanceOf(Outcome.Done.class, set(2, "alone"));
    }

    @Test
    void bothReportTieBreakerThatAnswersOnlyReads() {
        pauseWhileTieBreakerHangs();
        cluster.run(Duration.ofSeconds(3));

        for (int i = 0; i < 50; i++) {
            cluster.run(Duration.ofMillis(100));
            assertTrue(problems(1).contains("would block writes"), problems(1));
            assertTrue(problems(2).contains("would block writes"), problems(2));
        }
        cluster.runUntil(Duration.ofSeconds(15), "no problem", () -> (problems(1) + problems(2)).equals("[][]"));
    }

    /** The writes that begin meanwhile are executed before those of later seconds. */
    private void pauseWhileTieBreakerHangs() {
        cluster.run(Duration.ofSeconds(3));
        tieBreaker.hangsUntilNanos = cluster.nanos() + Duration.ofSeconds(15).toNanos();
        cluster.host(2).frozen = true;
        cluster.run(Duration.ofMillis(2_600));
        cluster.host(2).frozen = false;
        tieBreaker.hangsUntilNanos += 1_000_000_000;
        cluster.run(Duration.ofSeconds(1));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void newNodeTakesThePlaceOfLostOne(int lostNext) {
        cluster.kill(2);
        cluster.start(3, false);
        cluster.run(Duration.ofSeconds(3));
        assertEquals(List.of("n1", "n3"), cluster.host(3).snapshot().status().voters());

        cluster.kill(lostNext);

        assertInstanceOf(Outcome.Done.class, set(4 - lostNext, "alone"));
    }

    private int voters() {
        return cluster.host(2).snapshot().status().voters().size();
    }
}
