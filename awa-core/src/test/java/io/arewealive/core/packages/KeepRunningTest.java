package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.HostFacts;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A restart of the server n1, whose package keeps running. */
@Tag("R16")
class KeepRunningTest {
    private SimCluster cluster;
    private SimHost holder;

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"stop", "freeze"})
    void restartedServerAdoptsThePackageAndSupervisesItAgain(String quorumLoss) {
        begin(SimCluster.Fence.AGENT, Map.of("quorum_loss", quorumLoss));
        for (int round = 0; round < 2; round++) {
            close();
            start();
        }
        cluster.beginMaintenance(0);
        cluster.run(20);
        assertEquals(1, starts());
        assertEquals(List.of(holder), cluster.running());
        assertEquals(List.of(), cluster.alerts);

        holder.killServer();
        cluster.run(5);
        assertFalse(holder.programRuns);
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"NONE", "IGNORED"})
    void timeDoesNotReleaseIt(SimCluster.Fence fence) {
        begin(fence, Map.of());
        close();
        cluster.beginMaintenance(0);
        cluster.run(120);
        assertEquals(PackageState.BLOCKED, cluster.shown().state());

        start();
        assertEquals(List.of(holder), cluster.running());
        assertEquals(List.of(), cluster.criticalProblems());
    }

    @Test
    @Tag("slow")
    void fenceReleasesItAfterTheMaintenance() {
        begin(SimCluster.Fence.AGENT, Map.of());
        close();
        cluster.beginMaintenance(0);
        cluster.run(40);

        assertFalse(holder.programRuns);
        assertEquals(1, cluster.running().size());
    }

    @ParameterizedTest
    @Tag("slow")
    @EnumSource(names = {"NONE", "AGENT"})
    void isBlockedUntilItsServerCanUseItsFileAgain(SimCluster.Fence fence) {
        begin(fence, Map.of());
        close();
        holder.hasControl = false;
        start();
        assertEquals(PackageState.BLOCKED, cluster.shown().state());

        cluster.beginMaintenance(0);
        cluster.run(120);
        assertEquals(PackageState.BLOCKED, cluster.shown().state());
        assertEquals(List.of(ProblemCode.PACKAGE_BLOCKED), cluster.alarms());
        assertEquals(List.of(holder), cluster.running());

        holder.hasControl = true;
        cluster.run(20);
        assertEquals(List.of(), cluster.alarms());
        assertEquals(List.of(holder), cluster.running());
        assertEquals(1, starts());
    }

    @Test
    @Tag("slow")
    void forcedMoveReleasesWhatCannotBeAdopted() {
        begin(SimCluster.Fence.NONE, Map.of());
        close();
        holder.hasControl = false;
        holder.powerOff();
        start();
        cluster.beginMaintenance(0);
        cluster.run(10);

        assertTrue(cluster.change(PackageChange.move(SimCluster.NAME, "n2").forced(true)));
        cluster.run(20);
        assertEquals(List.of(cluster.hosts.get(1)), cluster.running());
    }

    @Test
    @Tag("slow")
    void restartedServerObeysAStop() {
        begin(SimCluster.Fence.NONE, Map.of());
        close();
        cluster.change(PackageChange.stop(SimCluster.NAME));
        start();

        assertFalse(holder.programRuns);
        assertEquals(PackageState.HALTED, cluster.shown().state());
    }

    @Test
    @Tag("slow")
    void startsAgainIfItsHostWasOff() {
        begin(SimCluster.Fence.NONE, Map.of());
        close();
        holder.powerOff();
        start();

        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    void stopsIfItCannotBeRecorded() {
        begin(SimCluster.Fence.NONE, Map.of("quorum_loss", "freeze"));
        assertTrue(cluster.keepRunning(600));
        cluster.run(2);
        holder.cut(60);
        holder.server.orElseThrow().close();
        cluster.run(20);

        assertFalse(holder.programRuns);
    }

    @Test
    @Tag("slow")
    void isRefusedWithAWatchdogAnEarlierServerOrRelations() {
        begin(SimCluster.Fence.WATCHDOG, Map.of());
        assertFalse(cluster.keepRunning(600));

        begin(SimCluster.Fence.NONE, Map.of());
        cluster.hosts.get(2).facts = HostFacts.UNKNOWN;
        cluster.run(5);
        assertFalse(cluster.keepRunning(600));

        begin(SimCluster.Fence.NONE, Map.of());
        assertTrue(cluster.keepRunning(600));
        assertFalse(cluster.define(Map.of("watchdog", "yes")));
        assertFalse(cluster.operate(operations -> operations.define("disk", Map.of("before", SimCluster.NAME))));
    }

    private void begin(SimCluster.Fence fence, Map<String, String> variables) {
        cluster = new SimCluster(1, fence);
        holder = cluster.hosts.get(0);
        cluster.supportKeeping();
        cluster.define(variables);
        cluster.change(PackageChange.move(SimCluster.NAME, holder.name));
        cluster.run(15);
    }

    private long starts() {
        return cluster.trace.stream()
                .filter(line -> line.endsWith("starts the package"))
                .count();
    }

    private void close() {
        assertTrue(cluster.keepRunning(600));
        cluster.run(2);
        holder.server.orElseThrow().close();
        cluster.run(30);
        assertTrue(holder.server.isEmpty() && holder.programRuns);
        assertEquals(PackageState.RUNNING, cluster.shown().state());
    }

    private void start() {
        holder.startServer();
        cluster.run(30);
    }
}
