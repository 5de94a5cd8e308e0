package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static io.arewealive.core.scenario.Operator.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.check.CheckStatus;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.show.Words;
import io.arewealive.status.NodeState;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Section;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When the action of a scheduled check runs, and when its failure alerts. */
@Tag("G13")
class CheckRepairsTest {

    private static final String REPAIR = "n2 repair disk";
    private static final String ALERT = "critical check-failed check disk on n2";

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon disk = new Daemon(cluster, "disk", cluster.n2.host);

    private void schedule() {
        disk.asCheckOn(cluster.n2, "", Optional.empty());
        cluster.run(15);
    }

    private void failWithoutAction() {
        disk.commands.clear();
        schedule();
        disk.state = WRONG;
        cluster.run(25);
        assertEquals(ALERT, cluster.inbox.take());
    }

    @ParameterizedTest
    @CsvSource({"2, ''", "3, n2 repair disk", "10, n2 repair disk"})
    void repairThatTakesEffectWithinThreeSecondsAlarmsNobody(int failures, String commands) {
        schedule();
        disk.failNextProbes(failures);
        cluster.run(40);

        assertEquals(commands, cluster.takeCommands());
        assertEquals(List.of(), cluster.events);
    }

    @ParameterizedTest
    @CsvSource({"SUCCEEDED, 4, 6", "FAILED, 2, 3", "NOT_RUN, 0, 1"})
    void failureAlertsIfTheFirstRepairDoesNotHelp(CheckRepair.Outcome outcome, int earliest, int latest) {
        schedule();
        disk.actionOutcome = outcome;
        disk.started = WRONG;
        disk.state = WRONG;
        cluster.await(2, 15, () -> !cluster.commands.isEmpty());
        cluster.await(earliest, latest, () -> !cluster.alarms().isEmpty());
        assertEquals(
                Optional.of("status 500; its action: " + Words.of(outcome)),
                disk.stored().problem());
        assertEquals(REPAIR, cluster.takeCommands());

        cluster.run(60);
        assertEquals(ALERT, cluster.inbox.take());
        assertTrue(cluster.commands.size() >= 3 && cluster.commands.size() <= 12, cluster::toString);
    }

    @Test
    void thirdRepairInARowIsAWarningForTenMinutes() {
        schedule();
        for (int repair = 0; repair < 3; repair++) {
            assertEquals(List.of(), cluster.alarms());
            disk.state = WRONG;
            cluster.run(30);
        }
        assertEquals("warning check-failed check disk on n2", cluster.inbox.take());
        cluster.await(565, 600, () -> cluster.alarms().isEmpty());
    }

    @Test
    void actionThatHasNotRunCountsAsNoRepair() {
        schedule();
        disk.actionOutcome = CheckRepair.Outcome.NOT_RUN;
        for (int failure = 0; failure < 3; failure++) {
            disk.failNextProbes(3);
            cluster.run(40);
        }
        assertEquals(StateCode.RUNNING, disk.stored().code());
    }

    @Test
    void missingProgramIsRepairedOnceForEachFailure() {
        schedule();
        disk.started =
                Observation.of(StateCode.WRONG_ANSWER, "not found", Presence.UNKNOWN, JustifiedRepair.ONE_ACTION);
        for (int failure = 0; failure < 2; failure++) {
            disk.state = disk.started;
            cluster.run(60);
            assertEquals(REPAIR, cluster.takeCommands());
            disk.state = UP;
            cluster.run(15);
        }
    }

    @Test
    void unknownResultRepairsNothing() {
        schedule();
        disk.state = Observation.unknown("hidden");
        cluster.run(40);
        assertEquals("", cluster.takeCommands());
        assertEquals(StateCode.UNKNOWN, disk.stored().code());
    }

    @Test
    void nodeInMaintenanceNeitherRepairsNorAlerts() {
        schedule();
        cluster.n2.setMaintenance(true);
        disk.state = WRONG;
        cluster.run(60);
        assertEquals("", cluster.takeCommands() + cluster.inbox.take());
        assertEquals(
                Optional.of("status 500; its action: not run: n2 is in maintenance"),
                disk.stored().problem());

        cluster.n2.setMaintenance(false);
        cluster.await(3, 15, disk::isUp);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeWithoutAQuorumRepairsUnlessARequestForAServiceMayBeUnknown(boolean namesService) {
        new Daemon(cluster, "web", cluster.n2.host).on(cluster.n2);
        disk.asCheckOn(cluster.n2, "", Optional.of("web").filter(any -> namesService));
        cluster.run(15);
        cluster.n2.become(NodeState.OFFLINE);
        disk.state = WRONG;
        cluster.run(30);
        assertEquals(!namesService, disk.isUp());
    }

    @Test
    void checkOfAServiceThatWasStoppedNeitherRepairsNorAlerts() {
        new Daemon(cluster, "web", cluster.n2.host).on(cluster.n2);
        disk.asCheckOn(cluster.n2, "", Optional.of("web"));
        cluster.run(15);
        operator.act(ActionType.STOP, "web");
        disk.state = WRONG;
        cluster.run(60);
        assertEquals("n2 stop web", cluster.takeCommands());
        assertEquals(List.of(), cluster.alarms());

        operator.act(ActionType.START, "web");
        cluster.await(0, 15, disk::isUp);
    }

    @Test
    void checkOfAnUnknownServiceRepairsNothingAndSaysSo() {
        disk.state = WRONG;
        disk.asCheckOn(cluster.n2, "", Optional.of("web"));
        cluster.run(30);
        assertEquals("", cluster.takeCommands());
        assertEquals(ALERT, cluster.inbox.take());
        assertTrue(cluster.status().problems().stream().anyMatch(each -> each.code() == ProblemCode.CHECK_UNMATCHED));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 3, 6, 9})
    void failedDependencyIsTheOnlyAlarmWhicheverIsProbedFirst(int offset) {
        Daemon mount = new Daemon(cluster, "mount", cluster.n2.host)
                .with(it -> it.commands.clear())
                .asCheckOn(cluster.n2, "", Optional.empty());
        cluster.run(5);
        disk.asCheckOn(cluster.n2, "mount", Optional.empty());
        cluster.run(15 + offset);
        mount.state = WRONG;
        disk.state = WRONG;
        cluster.run(60);

        assertEquals("", cluster.takeCommands());
        assertEquals("critical check-failed check mount on n2", cluster.inbox.take());
        assertEquals(
                1,
                cluster.events(EventType.CHECK).stream()
                        .filter(each -> !each.startsWith("info"))
                        .count());
        assertRejected("depends on mount", () -> operator.checks().unschedule("mount"));

        mount.state = UP;
        cluster.await(3, 25, disk::isUp);
    }

    @Test
    void dependencyThatIsOnlyDegradedPreventsNoRepair() {
        new Daemon(cluster, "mount", cluster.n2.host).asCheckOn(cluster.n2, "", Optional.empty()).state =
                UP.with(StateCode.DEGRADED, Optional.empty());
        disk.asCheckOn(cluster.n2, "mount", Optional.empty());
        cluster.run(15);
        disk.state = WRONG;
        cluster.await(2, 15, disk::isUp);
    }

    @Test
    void acknowledgementMutesOnlyThePresentFailure() {
        failWithoutAction();
        assertEquals(1, operator.checks().acknowledge("disk", "n2"));
        cluster.run(30);
        assertEquals("muted check disk on n2", cluster.inbox.take());

        disk.state = UP;
        cluster.run(15);
        assertRejected(
                "none of these checks is failing", () -> operator.checks().acknowledge("all", "all"));
        disk.state = WRONG;
        cluster.run(25);
        assertEquals(ALERT, cluster.inbox.take());
    }

    @Test
    void silenceEndsOnTimeOrOnRequest() {
        failWithoutAction();
        operator.checks().silence("disk", "all", Duration.ofMinutes(1));
        cluster.await(59, 61, () -> !cluster.alarms().isEmpty());

        operator.checks().silence("all", "n2", Duration.ofHours(1));
        assertEquals(List.of(), cluster.alarms());
        assertRejected("no node n1 runs it", () -> operator.checks().endSilence("disk", "n1"));
        assertRejected("no check mount", () -> operator.checks().endSilence("mount", "n2"));
        operator.checks().endSilence("disk", "n2");
        assertEquals(List.of(ALERT), cluster.alarms());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void scheduleAndSilenceFollowARenamedNode(boolean isAway) {
        new Daemon(cluster, "web", "far.test").on(cluster.n1, cluster.n3);
        schedule();
        operator.checks().silence("disk", "all", Duration.ofHours(1));
        cluster.n2.become(isAway ? NodeState.OFFLINE : NodeState.ONLINE);
        cluster.n2.set(Map.of("name", "www"));
        cluster.run(10);
        cluster.n2.become(NodeState.ONLINE);
        cluster.run(10);

        assertEquals(Set.of("check/disk/www"), cluster.registry().scheduledCheckKeys(cluster.status()));
        assertEquals(
                Set.of("check/disk/www"), cluster.registry().desiredStates().keySet());
    }

    @Test
    void silencedCheckIsStillRepaired() {
        schedule();
        operator.checks().silence("disk", "all", Duration.ofHours(1));
        disk.state = WRONG;
        cluster.await(2, 15, disk::isUp);
    }

    @Test
    void unschedulingDeletesOnlyItsOwnResultsAndSilences() {
        Daemon other = new Daemon(cluster, "mount", cluster.n2.host).asCheckOn(cluster.n2, "", Optional.empty());
        failWithoutAction();
        operator.checks().silence("all", "all", Duration.ofHours(1));
        operator.checks().unschedule("disk");

        assertEquals(Set.of(other.key()), cluster.registry().states().keySet());
        assertEquals(Set.of(other.key()), cluster.registry().desiredStates().keySet());
        assertEquals(
                "info disk/n2 is no longer monitored",
                cluster.events(EventType.CHECK).get(1));
        assertRejected("no check disk", () -> operator.checks().unschedule("disk"));
    }

    @Test
    void checkOfALostNodeIsUnknownWithoutAnAlarm() {
        schedule();
        cluster.n2.kill();
        CheckStatus shown = cluster.status().sections().of(Section.CHECKS).get(0);

        assertEquals(StateCode.UNKNOWN, shown.code());
        assertEquals(cluster.now(), shown.since());
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void checkWithoutAResultIsAProblemAfterFiveMinutes() {
        disk.asCheckOn(cluster.n2, "", Optional.empty());
        cluster.n2.definitions.clear();
        cluster.n2.start();
        cluster.await(299, 302, () -> !cluster.status().problems().isEmpty());
    }

    @Test
    void checkWaitsForTheRepairOfItsDependency() {
        Daemon mount = new Daemon(cluster, "mount", cluster.n2.host).asCheckOn(cluster.n2, "", Optional.empty());
        disk.asCheckOn(cluster.n2, "mount", Optional.empty());
        cluster.run(15);
        mount.state = WRONG;
        mount.started = WRONG;
        disk.state = WRONG;
        cluster.await(2, 15, () -> !cluster.commands.isEmpty());
        cluster.run(1);
        assertEquals("n2 repair mount", cluster.takeCommands());
    }
}
