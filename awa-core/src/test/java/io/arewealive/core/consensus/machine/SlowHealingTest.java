package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.OFFLINE;
import static io.arewealive.status.NodeState.ONLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the end of a partition when handshakes or the merge of the views are slow. */
@Tag("slow")
class SlowHealingTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @ParameterizedTest
    @CsvSource({"12, 1, 300", "10, 11, 3000", "14, 10, 2000", "24, 4, 1000", "24, 7, 2000", "24, 6, 3000"})
    void noNodeIsReportedAsLostOnItsOwnSide(int size, long seed, int handshakeMillis) {
        var cluster = new LargeCluster(size, seed);
        List<Integer> side = cluster.half(seed);
        List<Integer> others = cluster.allExcept(side);
        cluster.partition(side);
        cluster.local.run(SECOND.multipliedBy(6));
        cluster.assertShown(side, others, OFFLINE);

        cluster.local.network.maxHandshake = Duration.ofMillis(handshakeMillis);
        cluster.local.network.heal();
        cluster.await(SECOND.multipliedBy(10), cluster.all(), cluster.all(), ONLINE);
        cluster.local.run(SECOND.multipliedBy(4));

        assertEquals(List.of(), losses(cluster, side));
        assertEquals(List.of(), losses(cluster, others));
    }

    @ParameterizedTest
    @ValueSource(ints = {16, 24})
    void nodeThatStaysCutOffIsShownAsOfflineByItsFormerSide(int size) {
        var cluster = new LargeCluster(size, size);
        List<Integer> side = cluster.allExcept(cluster.voters()).subList(0, size / 2);
        List<Integer> staying = side.subList(3, 4);
        cluster.partition(side);
        cluster.local.run(SECOND.multipliedBy(6));

        cluster.local.network.together(() -> {
            cluster.local.network.heal();
            cluster.partition(staying);
        });

        cluster.await(SECOND.multipliedBy(8), cluster.allExcept(staying), staying, OFFLINE);
    }

    /** The cut link stands for a connection whose retransmissions have become rare, or for a view that has not merged yet. */
    @ParameterizedTest
    @ValueSource(ints = {16, 24})
    void returningNodeDoesNotWaitForItsOwnContactWithDistantVoters(int size) {
        var cluster = new LargeCluster(size, size);
        List<Integer> voters = cluster.voters();
        cluster.partition(List.of(3, 4));
        cluster.local.run(SECOND.multipliedBy(6));
        cluster.assertShown(List.of(3), voters, OFFLINE);

        cluster.local.network.together(() -> {
            cluster.local.network.heal();
            cluster.local.network.cut(3, Collections.max(voters));
        });

        cluster.await(SECOND.multipliedBy(8), List.of(3), voters, ONLINE);
    }

    @Test
    void nodeThatWasPausedTakesOverTheLossOfAnotherOneSoon() {
        var cluster = new LargeCluster(12, 1);
        cluster.local.host(3).frozen = true;
        cluster.local.host(7).frozen = true;
        cluster.local.run(SECOND.multipliedBy(4));

        cluster.local.host(3).frozen = false;

        cluster.await(SECOND.multipliedBy(2), List.of(3), List.of(7), OFFLINE);
    }

    @Test
    void nodesThatHaveJustReturnedReportNewLoss() {
        var cluster = new LargeCluster(12, 2);
        cluster.partition(List.of(2, 4));
        cluster.local.run(SECOND.multipliedBy(4));
        cluster.local.network.heal();
        cluster.local.run(SECOND.multipliedBy(3));

        cluster.local.host(3).frozen = true;

        cluster.await(SECOND, cluster.allExcept(List.of(3)), List.of(3), OFFLINE);
    }

    private static List<String> losses(LargeCluster cluster, List<Integer> side) {
        return cluster.localChanges(side).stream()
                .filter(change -> change.contains("is offline"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 8, 14})
    void followersFindEachOtherBeforeTheViewsHaveMerged(int size) {
        var cluster = new LargeCluster(size, 1);
        List<Integer> follower = cluster.voters().stream()
                .filter(voter -> voter != cluster.local.leader())
                .limit(1)
                .toList();
        cluster.partition(follower);
        cluster.local.run(Duration.ofSeconds(4));
        cluster.assertShown(cluster.allExcept(follower), follower, OFFLINE);

        cluster.local.network.postponesViews = true;
        cluster.local.network.heal();

        cluster.await(Duration.ofMillis(2_500), cluster.all(), cluster.all(), ONLINE);
    }
}
