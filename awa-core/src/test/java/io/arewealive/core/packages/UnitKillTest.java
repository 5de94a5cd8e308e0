package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.PackageChange;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A unit that needs 400 s to stop is killed only if another node would otherwise start the package beside it. */
@Tag("R16")
@Tag("slow")
class UnitKillTest {

    private SimCluster cluster;
    private SimHost holder;

    private void start(SimCluster.Fence fence, String stopTimeout, String quorumLoss) {
        cluster = new SimCluster(1, fence);
        holder = cluster.hosts.get(0);
        holder.unitStopSeconds = 400;
        cluster.define(Map.of("stop_timeout", stopTimeout, "quorum_loss", quorumLoss, "preferred_owner", "n1 n2"));
        cluster.run(20);
        assertEquals(List.of(holder), cluster.running());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nothing", "crash", "pause", "move"})
    void partitionedHostKillsItsUnitAfterTheWholeTimeout(String before) {
        start(SimCluster.Fence.NONE, "10", "stop");
        switch (before) {
            case "crash" -> holder.killServer();
            case "pause" -> holder.pauseServer(60);
            case "move" -> move(7);
            default -> {}
        }

        holder.cut(60);

        cluster.run(10);
        assertEquals(List.of(holder), cluster.running());
        cluster.run(30);
        assertEquals(cluster.hosts.subList(1, 2), cluster.running());
        assertEquals(0, cluster.checks.overlaps());
    }

    @ParameterizedTest
    @ValueSource(strings = {"10", "100"})
    void recordedFailedOrSlowStopIsNeverKilled(String stopTimeout) {
        start(SimCluster.Fence.NONE, stopTimeout, "stop");
        move(30);

        holder.cut(200);
        cluster.run(150);

        assertEquals(List.of(holder), cluster.running());
    }

    @ParameterizedTest
    @CsvSource({"AGENT, stop", "DECLARED, stop", "WATCHDOG, stop", "NONE, freeze"})
    void fencedOrFrozenPackageIsNeverKilled(SimCluster.Fence fence, String quorumLoss) {
        start(fence, "10", quorumLoss);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, SimHost.Behavior.FAIL));
        move(5);

        holder.cut(60);
        cluster.run(50);

        assertEquals(0, holder.kills);
    }

    private void move(int seconds) {
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        cluster.run(seconds);
    }
}
