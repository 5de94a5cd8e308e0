package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.PackageVariables;
import io.arewealive.core.packages.records.Presence;
import io.arewealive.core.packages.records.PresenceRecords;
import io.arewealive.core.records.RecordUpdates.Change;
import io.arewealive.core.remedy.Wording;
import io.arewealive.failover.PackageChange;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When fence agents and watchdogs end a run, in a {@link SimCluster}. The package begins on n1. */
@Tag("R16")
class HostGuardTest {
    private SimCluster cluster;
    private SimHost holder;

    private void begin(SimCluster.Fence fence, int stopSeconds) {
        cluster = new SimCluster(1, fence);
        holder = cluster.hosts.get(0);
        cluster.define(Map.of("preferred_owner", "n1", "stop_timeout", Integer.toString(stopSeconds)));
        cluster.run(15);
        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    void agentEndsTheWaitForTheStop() {
        begin(SimCluster.Fence.AGENT, 600);

        holder.freeze(1_000);
        cluster.run(10);

        assertMoved();
        assertEquals(
                List.of("n1"),
                cluster.alerts.stream()
                        .map(alert -> alert.event().details().get("fenced"))
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"6, 0", "1000, 1"})
    void agentSparesAHostThatReturnsWithinTheFenceDelay(int secondsAway, int fences) {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.fenceDelay = Duration.ofSeconds(7);

        holder.cut(secondsAway);
        cluster.run(30);

        assertEquals(fences, cluster.checks.fences.size());
        assertEquals(PackageState.RUNNING, cluster.shown().state());
    }

    @Test
    void agentFencesAnOnlineNodeAfterItsFailedStop() {
        begin(SimCluster.Fence.AGENT, 3);

        failStop();

        assertMoved();
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "2, 1"})
    @Tag("slow")
    void onlyItsOwnMaintenanceProtectsAnOnlineNodeFromTheFence(int inMaintenance, int fences) {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.get(inMaintenance).isInMaintenance = true;
        failStop();
        assertEquals(fences, cluster.checks.fences.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void lostHolderOfAPackageInMaintenanceOrToBeStoppedIsNotFenced(boolean isInMaintenance) {
        begin(SimCluster.Fence.AGENT, 3);
        holder.powerOff();
        assertTrue(
                isInMaintenance ? cluster.beginMaintenance(600) : cluster.change(PackageChange.stop(SimCluster.NAME)));
        cluster.run(30);
        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    void candidatesTakeTurnsAfterAFailedFence() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, SimHost.Behavior.FAIL));
        holder.freeze(1_000);
        cluster.run(30);
        assertEquals(Set.of("n2 fences n1", "n3 fences n1"), Set.copyOf(cluster.checks.fences.subList(0, 2)));
    }

    @Test
    void standbyThatCannotStopAStrayProgramIsNotFenced() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.get(1).behaviors.put(SimHost.Word.STATUS, SimHost.Behavior.FAIL);
        cluster.change(PackageChange.move(SimCluster.NAME, "n3"));
        cluster.run(30);
        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    void agentDoesNotFenceAwayTheQuorum() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.get(2).powerOff();

        failStop();

        assertEquals(List.of(), cluster.checks.fences);
        assertEquals(PackageState.BLOCKED, cluster.shown().state());
    }

    @Test
    void failedStopOfAnotherPackageCountsAgainstTheQuorum() {
        begin(SimCluster.Fence.AGENT, 3);
        Presence running = cluster.view().presence(holder.id).orElseThrow();
        var failed = new Presence(
                new Presence.Host(cluster.hosts.get(2).id, "n3", "", 1), Presence.State.STOP_FAILED, 0, running.run());
        cluster.operate(operations -> operations
                .define("web", Map.of())
                .and(new Change(
                        PresenceRecords.PRESENCES.writeAt(0, PresenceRecords.nameOf("web", failed.node()), failed))));

        failStop();

        assertEquals(List.of(), cluster.checks.fences);
    }

    @Test
    @Tag("slow")
    void watchdogDoesNotCoverWhatIsFoundAfterTheReset() {
        begin(SimCluster.Fence.WATCHDOG, 10);
        holder.powerOff();
        holder.behaviors.put(SimHost.Word.STOP, SimHost.Behavior.FAIL);
        holder.startByHand();
        holder.startServer();
        cluster.run(30);
        assertTrue(
                cluster.criticalProblems().toString().contains("StopStray failed"),
                cluster.criticalProblems()::toString);

        holder.cut(1_000);
        cluster.run(60);

        assertEquals(List.of(holder), cluster.running());
    }

    @Test
    void fenceThatIsGivenUpIsAnEvent() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, SimHost.Behavior.HANG));

        holder.cut(6);
        cluster.run(30);

        assertTrue(cluster.alerts.toString().contains("began to fence n1"), cluster.alerts::toString);
    }

    @Test
    void statusAndEventsExplainTheWaitForTheWatchdog() {
        begin(SimCluster.Fence.WATCHDOG, 20);

        holder.powerOff();
        cluster.run(10);
        assertEquals(
                List.of("wait: another node takes over after awa.lease and 26 s"),
                PackageProblems.of(
                                List.of(cluster.shown()),
                                cluster.records(),
                                cluster.view().status(),
                                Wording.COMMANDS)
                        .stream()
                        .map(Problem::remedy)
                        .toList());
        cluster.run(25);

        assertMoved();
        assertTrue(cluster.trace.toString().contains("the watchdog has reset that host"));
    }

    @Test
    void statusPromisesNoTakeoverOfAPackageThatIsToStop() {
        begin(SimCluster.Fence.WATCHDOG, 20);
        holder.powerOff();
        cluster.run(5);

        cluster.change(PackageChange.stop(SimCluster.NAME));
        cluster.run(3);

        assertEquals(
                List.of("start that node, which confirms the stop"),
                PackageProblems.of(
                                List.of(cluster.shown()),
                                cluster.records(),
                                cluster.view().status(),
                                Wording.COMMANDS)
                        .stream()
                        .map(Problem::remedy)
                        .toList());
    }

    @Test
    void watchdogReleasesAPackageThatCannotBeStopped() {
        begin(SimCluster.Fence.WATCHDOG, 3);

        failStop();

        assertMoved();
        assertEquals(List.of(), cluster.checks.fences);
    }

    @ParameterizedTest
    @CsvSource({"quorum_loss, freeze", "fence, yes"})
    void watchdogIsRefusedBeside(String variable, String value) {
        var refused = assertThrows(
                IllegalArgumentException.class,
                () -> PackageVariables.definitionOf(Map.of("watchdog", "yes", variable, value)));

        assertTrue(refused.getMessage().startsWith("watchdog=yes with " + variable), refused::getMessage);
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"false, 18", "true, 50"})
    void holderThatReturnsSoonAfterTheQuorumIsNotFenced(boolean isInMaintenance, int seconds) {
        restartSwitch(isInMaintenance, seconds);
        cluster.run(80);

        assertEquals(List.of(), cluster.checks.fences);
        assertEquals(PackageState.RUNNING, cluster.shown().state());
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"false, 30", "true, 80"})
    void holderThatDoesNotReturnWithTheQuorumIsFenced(boolean isInMaintenance, int seconds) {
        restartSwitch(isInMaintenance, 1_000);
        cluster.run(seconds);

        assertEquals(1, cluster.checks.fences.size());
        assertMoved();
    }

    @Test
    void fenceIsGivenUpWhenItsNodeIsOnlineEvenBeforeItReports() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, SimHost.Behavior.HANG));
        holder.isMute = true;
        holder.cut(6);
        cluster.run(10);

        assertTrue(cluster.alerts.toString().contains("has given that up"), cluster.alerts::toString);
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"SUCCEED, 10", "FAIL, 55", "HANG, 55"})
    void watchdogIsTheLastResortAfterTheAgents(SimHost.Behavior agent, int seconds) {
        cluster = new SimCluster(1, SimCluster.Fence.AGENT);
        cluster.define(Map.of("watchdog", "fallback", "stop_timeout", "40"));
        cluster.run(15);
        holder = cluster.running().get(0);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, agent));

        holder.freeze(1_000);
        cluster.run(seconds);

        assertMoved();
    }

    @Test
    @Tag("slow")
    void watchdogIsNoResortForARunThatBeganWithoutIt() {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.define(Map.of("watchdog", "fallback"));
        cluster.run(5);
        cluster.hosts.forEach(host -> host.behaviors.put(SimHost.Word.FENCE, SimHost.Behavior.FAIL));

        holder.freeze(1_000);
        cluster.run(60);

        assertEquals(PackageState.BLOCKED, cluster.shown().state());
    }

    private void restartSwitch(boolean isInMaintenance, int secondsOfHolder) {
        begin(SimCluster.Fence.AGENT, 3);
        cluster.isInMaintenance = isInMaintenance;
        cluster.hosts.forEach(host -> host.cut(10));
        holder.cut(secondsOfHolder);
    }

    private void failStop() {
        holder.behaviors.put(SimHost.Word.STOP, SimHost.Behavior.FAIL);
        cluster.change(PackageChange.move(SimCluster.NAME, "n2"));
        cluster.run(45);
    }

    private void assertMoved() {
        assertTrue(!holder.programRuns && cluster.running().size() == 1, () -> String.join("\n", cluster.trace));
    }
}
