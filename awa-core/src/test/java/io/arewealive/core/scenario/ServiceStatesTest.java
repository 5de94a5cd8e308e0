package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.HUNG;
import static io.arewealive.core.scenario.Daemon.OFF;
import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the status, the events and a receiver say about services and machines. */
@Tag("H5")
class ServiceStatesTest {

    private static final String ALERT = "critical service-down service web";

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);

    private Daemon webOn(String host, ScenarioNode... nodes) {
        Daemon web = new Daemon(cluster, "web", host).on(nodes);
        cluster.run(15);
        return web;
    }

    @Test
    void failureAndRecoveryAreOneEventAndOneMessageEach() {
        Daemon web = webOn("far.test", cluster.n1, cluster.n2);
        web.state = WRONG;
        cluster.await(2, 13, () -> !cluster.alarms().isEmpty());
        cluster.await(5, 7, cluster.inbox::hasMessages);
        assertEquals(Optional.of(StateCode.RUNNING), web.shown().previous());
        web.state = UP;
        cluster.run(20);

        assertEquals(ALERT + ", ended service web", cluster.inbox.take());
        assertEquals(
                List.of("critical web: wrong answer: status 500", "info web: running"),
                cluster.events(EventType.SERVICE));
        assertEquals(
                List.of("awa.service", "awa.service"),
                cluster.events.stream()
                        .flatMap(each -> AlertDetails.of(each).flatMap(AlertDetails::announcedBy).stream())
                        .toList());
    }

    @Test
    void healthyServiceIsProbedByOneNodeAndCausesNoWrite() {
        Daemon web = webOn("far.test", cluster.n1, cluster.n2, cluster.n3);
        web.probes = 0;
        cluster.writes = 0;
        cluster.run(100);
        assertEquals(10, web.probes);
        assertEquals(0, cluster.writes);
    }

    @Test
    void firstStateIsNoEventInTheFirstMinuteButAlertsAfterTwo() {
        new Daemon(cluster, "web", "far.test").on(cluster.n1).state = DOWN;
        cluster.await(125, 135, cluster.inbox::hasMessages);
        new Daemon(cluster, "db", "far.test").on(cluster.n1);
        cluster.run(5);
        assertEquals(List.of("info db is new: running"), cluster.events(EventType.SERVICE));
    }

    @Test
    void nodeWithoutARouteHandsTheServiceOverUntilItReachesIt() {
        Daemon web = webOn("far.test", cluster.n1, cluster.n2);
        String first = web.shown().node().orElseThrow();
        web.unreachableFrom.add(first);
        cluster.run(700);
        assertEquals("warning services-unreachable " + first, cluster.inbox.take());

        web.unreachableFrom.clear();
        cluster.await(1, 12, () -> web.shown().node().equals(Optional.of(first)));
        assertEquals(List.of(), cluster.alarms());
        assertEquals(List.of(), cluster.events(EventType.SERVICE));
    }

    @ParameterizedTest
    @CsvSource({"30, false", "700, false", "30, true", "700, true"})
    void outageThatASecondNodeConfirmsIsNoEvidenceAboutTheRoute(int seconds, boolean lacksRoute) {
        Daemon web = webOn("far.test", cluster.n1, cluster.n2);
        String first = web.shown().node().orElseThrow();
        if (lacksRoute) {
            web.unreachableFrom.add(first);
        }
        web.state = DOWN;
        cluster.run(seconds);
        web.state = UP;
        cluster.run(20);
        assertEquals(ALERT + ", ended service web", cluster.inbox.take());

        cluster.await(
                580,
                660,
                () -> !cluster.alarms().isEmpty() || web.shown().node().equals(Optional.of(first)));
        assertEquals(lacksRoute ? List.of("warning services-unreachable " + first) : List.of(), cluster.alarms());
    }

    @Test
    void handoverDoesNotHideFlapping() {
        Daemon web = webOn("far.test", cluster.n1, cluster.n2, cluster.n3);
        for (int change = 0; change < 5; change++) {
            web.state = web.isUp() ? DOWN : UP;
            cluster.run(30);
        }
        assertTrue(web.stored().flapping());
    }

    @ParameterizedTest
    @CsvSource({
        "far.test, SILENT, SILENT, true",
        "far.test, WRONG_ANSWER, REFUSED, true",
        "far.test, MEMCACHED_SILENT, SILENT, true",
        "far.test, DATABASE_SILENT, ANSWERING, true",
        "far.test, WRONG_ANSWER, ANSWERING, false",
        "127.0.0.7, SILENT, SILENT, false"
    })
    void secondNodeConfirmsAMissingConnectionToAnotherHost(
            String host, StateCode code, Presence presence, boolean isConfirmed) {
        Daemon web = webOn(host, cluster.n1, cluster.n2, cluster.n3);
        web.state = Observation.of(code, "it fails", presence, JustifiedRepair.NONE);
        cluster.await(2, 16, () -> web.stored().code() == code);

        assertEquals(
                isConfirmed ? 1 : 0,
                cluster.registry().allProbers().stream()
                        .filter(each -> each.cannotReach(web.key()))
                        .count());
        assertEquals(List.of(ALERT), cluster.alarms());
    }

    @ParameterizedTest
    @CsvSource({"status 503, 280, 310", "no space, 0, 12"})
    void changedNumbersInAProblemAreStoredRarely(String text, int earliest, int latest) {
        Daemon web = webOn("far.test", cluster.n1);
        for (String earlier : List.of("status 500", "status 501")) {
            web.state = WRONG.with(WRONG.code(), Optional.of(earlier));
            cluster.await(1, 15, () -> web.stored().problem().equals(Optional.of(earlier)));
        }
        web.state = WRONG.with(WRONG.code(), Optional.of(text));
        cluster.await(earliest, latest, () -> web.stored().problem().equals(Optional.of(text)));
        assertEquals(1, cluster.events(EventType.SERVICE).size());
    }

    @Test
    void flappingIsOneWarningAlsoAcrossARestartOfTheNode() {
        Daemon web = webOn("far.test", cluster.n2);
        for (int change = 1; change <= 10; change++) {
            web.state = web.isUp() ? WRONG : UP;
            cluster.run(30);
            assertEquals(change >= 5, web.stored().flapping());
            assertEquals(web.state.code(), web.stored().code());
        }
        assertEquals(
                (ALERT + ", ended service web, ").repeat(2) + "warning service-flapping service web",
                cluster.inbox.take());
        assertEquals(5, cluster.events(EventType.SERVICE).size());

        cluster.n2.start();
        cluster.await(595, 615, cluster.inbox::hasMessages);
        assertEquals(
                "info web is stable again: running",
                cluster.events(EventType.SERVICE).get(5));
    }

    @Test
    void requestedActionsAreNeitherAlarmsNorFlapping() {
        Daemon web = webOn("far.test", cluster.n1);
        for (int round = 0; round < 6; round++) {
            operator.act(ActionType.STOP, "web");
            assertEquals(StateCode.STOPPED, web.shown().code());
            operator.act(ActionType.START, "web");
            assertEquals(StateCode.RUNNING, web.shown().code());
        }
        assertFalse(web.stored().flapping());
        assertTrue(cluster.events.stream().allMatch(each -> each.severity() == Severity.INFO), cluster::toString);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failureCountsAfterTheFirstProbeThatFollowsTheMaintenance(boolean recovers) {
        Daemon web = webOn("far.test", cluster.n1);
        operator.maintain(web, 60);
        web.state = WRONG;
        cluster.run(61);
        assertEquals(List.of(), cluster.alarms());
        web.state = recovers ? UP : WRONG;
        cluster.run(22);

        assertEquals(recovers ? "" : ALERT, cluster.inbox.take());
        assertEquals(
                recovers ? "info web: running" : "critical web: still wrong answer: status 500",
                cluster.events(EventType.SERVICE).get(1));
    }

    @ParameterizedTest
    @CsvSource({
        "OFFLINE, false, true",
        "SUSPECT, false, true",
        "LEFT, false, true",
        "ONLINE, true, true",
        "ONLINE, false, false",
        "UNKNOWN, false, false"
    })
    void absenceOrMaintenanceOfTheNodeOnItsHostExplainsAFailure(
            NodeState state, boolean isInMaintenance, boolean isMuted) {
        Daemon web = webOn(cluster.n2.host, cluster.n1);
        cluster.n2.receivers.clear();
        cluster.n2.become(state);
        cluster.n2.setMaintenance(isInMaintenance);
        web.state = HUNG;
        cluster.run(150);
        assertEquals(isMuted ? "" : ALERT, cluster.inbox.take());
    }

    @Test
    void lossOfOneOfTwoNodesOnItsHostExplainsNothing() {
        cluster.n3.set(Map.of("host", cluster.n2.host));
        webOn(cluster.n2.host, cluster.n1).state = HUNG;
        cluster.n2.kill();
        cluster.run(30);
        assertEquals(ALERT, cluster.inbox.take());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppedNodeExplainsARefusalForTwoMinutesUnlessItIsInMaintenance(boolean isInMaintenance) {
        webOn(cluster.n2.host, cluster.n1).state = DOWN;
        cluster.n2.setMaintenance(isInMaintenance);
        cluster.n2.stop();
        cluster.run(120);
        assertEquals("", cluster.inbox.take());
        cluster.run(25);
        assertEquals(isInMaintenance ? "" : ALERT, cluster.inbox.take());
    }

    @ParameterizedTest
    @CsvSource({"127.0.0.1, 2, true", "127.0.0.1, 1, false", "far.test, 2, false"})
    void maintenanceOfAllItsMonitoringNodesMutesOnlyALocalService(String host, int inMaintenance, boolean isMuted) {
        webOn(host, cluster.n1, cluster.n2).state = WRONG;
        cluster.nodes.subList(0, inMaintenance).forEach(node -> node.setMaintenance(true));
        cluster.run(30);
        assertEquals(isMuted ? "" : ALERT, cluster.inbox.take());
    }

    @Test
    void stateIsUnknownWithoutAMonitoringNodeOrAQuorum() {
        Daemon web = webOn("far.test", cluster.n2);
        Daemon db = new Daemon(cluster, "db", "far.test").on(cluster.n1);
        cluster.n2.kill();
        assertEquals(StateCode.UNKNOWN, web.shown().code());
        assertEquals(cluster.now(), web.shown().since());
        cluster.await(124, 128, cluster.inbox::hasMessages);
        cluster.n2.setMaintenance(true);
        assertEquals(List.of(), cluster.alarms());

        assertEquals(StateCode.RUNNING, db.shown().code());
        cluster.n3.kill();
        assertEquals(StateCode.UNKNOWN, db.shown().code());
        assertEquals(List.of("critical no-quorum cluster"), cluster.alarms());
    }

    @Test
    void anotherNodeContinuesWithoutASecondAlarm() {
        Daemon web = webOn("far.test", cluster.n2, cluster.n3);
        web.state = WRONG;
        cluster.run(30);
        (web.shown().node().orElseThrow().equals("n2") ? cluster.n2 : cluster.n3).kill();
        cluster.run(30);
        web.state = UP;
        cluster.run(20);
        assertEquals(ALERT + ", ended service web", cluster.inbox.take());
        assertEquals(2, cluster.events(EventType.SERVICE).size());
    }

    @ParameterizedTest
    @CsvSource({"vm, false, warning machine-down instance vm", "vm, true, ''", "nightly, false, ''"})
    void stoppedMachineMutesItsServicesAndWarnsIfUnexpected(String name, boolean isRequested, String messages) {
        Daemon machine = new Daemon(cluster, name, "far.test").asMachine().on(cluster.n1);
        Daemon web = webOn("far.test", cluster.n1);
        if (isRequested) {
            operator.actOnMachine(ActionType.STOP, name);
        }
        machine.state = OFF;
        web.state = HUNG;
        cluster.run(150);
        assertEquals(messages, cluster.inbox.take());

        machine.state = UP;
        cluster.run(30);
        assertEquals(List.of(ALERT), cluster.alarms());
        assertFalse(machine.stored().hasStoppedUnexpectedly());
    }

    @ParameterizedTest
    @CsvSource({"far.test, UNKNOWN", "other.test, STOPPED"})
    void unknownOrOtherMachineMutesNothing(String host, StateCode code) {
        new Daemon(cluster, "vm", host).asMachine().on(cluster.n1).state = OFF.with(code, Optional.empty());
        webOn("far.test", cluster.n1).state = HUNG;
        cluster.run(30);
        assertEquals(ALERT, cluster.inbox.take());
        assertEquals(code == StateCode.UNKNOWN ? 2 : 1, cluster.alarms().size());
    }

    @ParameterizedTest
    @CsvSource({"a, false, 0", "b, false, 1", "a, true, 1"})
    void resultThatDependsOnTheMonitoringNodeIsAWarning(String secondSettings, boolean isLocal, int warnings) {
        var web = new Daemon(cluster, "web", "127.0.0.1");
        if (isLocal) {
            web.local.add(Handling.PROBE);
        }
        web.with(it -> it.fingerprint = "a")
                .on(cluster.n1)
                .with(it -> it.fingerprint = secondSettings)
                .on(cluster.n2);
        cluster.run(5);
        assertEquals(Collections.nCopies(warnings, "warning service-settings-differ service web"), cluster.alarms());
    }

    @Test
    void serviceOfADeletedNodeIsForgottenExceptForARequestedStopOrMaintenance() {
        new Daemon(cluster, "cache", cluster.n2.host).on(cluster.n2);
        Daemon db = new Daemon(cluster, "db", cluster.n2.host).on(cluster.n2);
        Daemon web = new Daemon(cluster, "web", cluster.n2.host).withRestarts().on(cluster.n2);
        new Daemon(cluster, "other", cluster.n1.host).on(cluster.n1);
        cluster.run(15);
        web.state = WRONG;
        operator.act(ActionType.STOP, "cache");
        operator.maintain(db, 600);
        cluster.run(15);
        cluster.n2.delete();
        cluster.run(5);

        assertEquals(Set.of("service/other"), cluster.registry().states().keySet());
        assertEquals(
                Set.of("service/cache", "service/db"),
                cluster.registry().desiredStates().keySet());
        assertEquals(Map.of(), cluster.registry().restarts());
        assertEquals(1, cluster.registry().probers().size());
    }
}
