package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A package with block storage in a {@link SimCluster}. The package begins on n1. */
@Tag("R16")
@Tag("slow")
class UnfencedStorageTest {
    private SimCluster cluster;
    private SimHost holder;

    private void begin(SimCluster.Fence fence, boolean usesBlockStorage) {
        cluster = new SimCluster(1, fence);
        cluster.usesBlockStorage = usesBlockStorage;
        holder = cluster.hosts.get(0);
        cluster.define(Map.of("preferred_owner", "n1 n2"));
        cluster.run(15);
        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    void pausedHostBlocksThePackageUntilItConfirmsTheStop() {
        begin(SimCluster.Fence.NONE, true);

        holder.freeze(40);
        cluster.run(35);

        assertEquals(List.of(holder), cluster.running());
        assertEquals(PackageState.BLOCKED, cluster.shown().state());
        assertEquals(List.of(ProblemCode.PACKAGE_BLOCKED), cluster.alarms());
        cluster.run(30);
        assertRunsOnce();
    }

    @Test
    void rebootedHostConfirmsTheStop() {
        loseHost();

        holder.startServer();
        cluster.run(20);

        assertRunsOnce();
    }

    @Test
    void operatorMustForceAMoveOrADeletion() {
        loseHost();

        assertFalse(cluster.change(PackageChange.delete(SimCluster.NAME)));
        assertFalse(cluster.change(PackageChange.move(SimCluster.NAME, "n2")));
        assertTrue(cluster.change(PackageChange.move(SimCluster.NAME, "n2").forced(true)));
        cluster.run(20);

        assertRunsOnce();
    }

    @Test
    void plannedMoveNeedsNoForce() {
        begin(SimCluster.Fence.NONE, true);

        assertTrue(cluster.change(PackageChange.move(SimCluster.NAME, "n2")));
        cluster.run(20);

        assertEquals(List.of(cluster.hosts.get(1)), cluster.running());
    }

    @Test
    void stopSupervisorConfirmsTheStopAfterAServerCrash() {
        begin(SimCluster.Fence.NONE, true);

        holder.killServer();
        cluster.run(20);

        assertRunsOnce();
    }

    @ParameterizedTest
    @CsvSource({"NONE, false", "AGENT, true", "DECLARED, true", "WATCHDOG, true"})
    void packageWithFencingOrWithoutBlockStorageFailsOver(SimCluster.Fence fence, boolean usesBlockStorage) {
        begin(fence, usesBlockStorage);
        assertEquals(List.of(), cluster.problems());

        holder.powerOff();
        cluster.run(30);

        assertRunsOnce();
    }

    @Test
    void statusAnnouncesTheMissingFailoverWithoutAnAlert() {
        begin(SimCluster.Fence.NONE, true);

        assertEquals(
                List.of(StorageProblems.MESSAGE),
                cluster.problems().stream().map(Problem::message).toList());
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void recordLooksFrozenOnlyToThePreviousRelease() {
        begin(SimCluster.Fence.NONE, true);
        Presence stored = cluster.view().presence(holder.id).orElseThrow();

        String text = PresenceRecords.PRESENCES.write(stored).text();

        assertTrue(text.contains("\"frozen\":true") && !text.contains("onlySlow"), text);
        assertFalse(stored.run().isFrozen());
    }

    @Test
    void slowUnitIsNotKilledBecauseNoOtherNodeTakesOver() {
        begin(SimCluster.Fence.NONE, true);
        holder.unitStopSeconds = 400;

        holder.cut(60);
        cluster.run(30);

        assertEquals(0, holder.kills);
        assertEquals(List.of(holder), cluster.running());
    }

    private void loseHost() {
        begin(SimCluster.Fence.NONE, true);
        holder.powerOff();
        cluster.run(30);
        assertEquals(List.of(), cluster.running());
    }

    private void assertRunsOnce() {
        assertEquals(PackageState.RUNNING, cluster.shown().state(), () -> String.join("\n", cluster.trace));
        assertEquals(1, cluster.running().size());
        assertEquals(0, cluster.checks.overlaps());
    }
}
