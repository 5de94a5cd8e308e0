package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.OFFLINE;
import static io.arewealive.status.NodeState.ONLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.core.simulation.LocalCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The faults of {@link LargeClusterTest}, one after the other in the same cluster, because forming it takes most of the time. */
@Tag("long")
class HundredNodesTest {
    private static final Duration SECOND = Duration.ofSeconds(1);

    @Test
    void hundredNodesRestCheaplyAndFindAllFailures() {
        assertRestAndFaults(new LargeCluster(100, 1));
    }

    @Test
    void threeTiersOfObserversRestCheaplyAndFindAllFailures() {
        assertRestAndFaults(new LargeCluster(300, 1));
    }

    /** Each node keeps the rows and the events of all others, which takes over 9 GiB and about twelve minutes. */
    @Test
    void thousandNodesRestCheaplyAndFindAllFailures() {
        assumeTrue(Runtime.getRuntime().maxMemory() >= 15L << 30, "needs a heap of 15 GiB, and so 24 GiB of memory");
        assertRestAndFaults(new LargeCluster(1_000, 1));
    }

    /** With 50 nodes, some observers beside the quorum find a source of the log so late that they seem to return from a partition. */
    @ParameterizedTest
    @CsvSource({"50, 3", "100, 3", "200, 4"})
    void partitionIsShownOnBothSides(int size, int seconds) {
        var cluster = new LargeCluster(size, size);

        LargeClusterTest.assertPartitionIsShown(cluster, cluster.half(size), Duration.ofSeconds(seconds));
    }

    private static void assertRestAndFaults(LargeCluster cluster) {
        LargeClusterTest.assertObserversAreCheap(cluster);
        LocalCluster local = cluster.local;

        local.network.together(() -> {
            local.network.cut(10, 11);
            local.network.cutOneWay(15, 16);
        });
        local.run(Duration.ofSeconds(2));
        assertEquals(List.of(), cluster.stateChanges(cluster.allExcept(List.of(10, 11, 15, 16)), cluster.all()));
        local.network.heal();

        List<Integer> lost = new ArrayList<>(List.of(20));
        local.kill(20);
        cluster.await(Duration.ofMillis(20), cluster.allExcept(lost), lost, OFFLINE);

        lost.add(25);
        local.host(25).frozen = true;
        cluster.await(SECOND, cluster.allExcept(lost), lost, OFFLINE);

        lost.addAll(List.of(40, 41, 42));
        local.network.together(() -> List.of(40, 41, 42).forEach(local::kill));
        cluster.await(SECOND, cluster.allExcept(lost), lost, OFFLINE);

        lost.addAll(List.of(1, 50));
        local.network.together(() -> List.of(1, 50).forEach(local::kill));
        cluster.await(SECOND, cluster.allExcept(lost), lost, OFFLINE);

        lost.remove((Integer) 25);
        local.host(25).frozen = false;
        cluster.await(Duration.ofSeconds(2), cluster.allExcept(lost), cluster.allExcept(lost), ONLINE);
        assertEquals(
                List.of(),
                cluster.stateChanges(
                        List.of(25), cluster.allExcept(List.of(1, 10, 11, 15, 16, 20, 25, 40, 41, 42, 50))));
    }
}
