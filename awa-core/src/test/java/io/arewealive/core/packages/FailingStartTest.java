package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.PackageChange;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("R16")
class FailingStartTest {
    private final SimCluster cluster = new SimCluster(1, SimCluster.Fence.NONE);

    @Test
    @Tag("slow")
    void staysAnAlarmUntilAStartHasSucceeded() {
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.START, SimHost.Behavior.HANG));
        cluster.define(Map.of("start_timeout", "20", "restarts", "1"));
        cluster.run(30);
        for (int tick = 0; tick < 700; tick++) {
            cluster.tick();
            assertNotEquals(List.of(), cluster.alarms(), cluster.shown()::toString);
        }

        cluster.hosts.forEach(host -> host.behaviors.clear());
        cluster.run(60);
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    @Tag("slow")
    void restartOfTheOnlyWorkingNodeDoesNotWaitForTheOthers() {
        SimHost holder = cluster.hosts.get(0);
        cluster.hosts.subList(1, 3).forEach(host -> host.behaviors.put(SimHost.Word.START, SimHost.Behavior.FAIL));
        cluster.define(Map.of("start_timeout", "60", "preferred_owner", "n1"));
        cluster.run(40);

        holder.server.orElseThrow().close();
        cluster.run(40); // a simulated start takes up to half of its limit
        assertTrue(holder.server.isEmpty(), "the server has ended");

        holder.startServer();
        cluster.run(60);
        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    @Tag("slow")
    void moveToANodeWhereItHasJustFailedWaitsWithoutARestart() {
        SimHost repaired = cluster.hosts.get(0);
        repaired.behaviors.put(SimHost.Word.START, SimHost.Behavior.FAIL);
        cluster.define(Map.of("preferred_owner", "n1 n2"));
        cluster.run(20);
        repaired.behaviors.clear();

        cluster.change(PackageChange.move(SimCluster.NAME, repaired.name));
        for (int tick = 0; tick < 150; tick++) {
            cluster.tick();
            assertEquals(List.of(cluster.hosts.get(1)), cluster.running());
        }
        cluster.run(30);
        assertEquals(List.of(repaired), cluster.running());
    }

    @Test
    @Tag("slow")
    void plannedMoveIsSilentAtEveryMoment() {
        cluster.define(Map.of("start_timeout", "20", "preferred_owner", "n1"));
        cluster.run(30);
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        for (int tick = 0; tick < 150; tick++) {
            cluster.tick();
            assertEquals(List.of(), cluster.alarms(), cluster.shown()::toString);
        }
        assertEquals(List.of(cluster.hosts.get(1)), cluster.running());
    }

    @Test
    void defectOfANodeInMaintenanceIsNoAlarm() {
        SimHost broken = cluster.hosts.get(2);
        broken.behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.UNUSABLE);
        cluster.define(Map.of());
        cluster.run(30);
        assertEquals(List.of(ProblemCode.PACKAGE_UNUSABLE), cluster.alarms());

        broken.isInMaintenance = true;
        cluster.run(1);
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void warningOfCrashesEndsWithItsPackage() {
        var crashes = new Problem(
                ProblemCode.PACKAGE_FAILED, Severity.WARNING, "package db", "it has crashed", "see its log");
        assertTrue(PackageProblems.isOfDeletedPackage(crashes, cluster.records()));

        cluster.define(Map.of());
        assertFalse(PackageProblems.isOfDeletedPackage(crashes, cluster.records()));
    }
}
