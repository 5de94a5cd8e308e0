package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.ACTION_TIMEOUT;
import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.HUNG;
import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Handling;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a service is restarted automatically, and when it is left alone. */
@Tag("H10")
class RestartsTest {

    private static final String RESTART = "n2 stop web, n2 start web";

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon web = new Daemon(cluster, "web", cluster.n2.host).withRestarts();

    private void monitorEverywhere() {
        web.on(cluster.n1, cluster.n2, cluster.n3);
        cluster.run(15);
    }

    private void assertLeftAlone(String reason) {
        web.state = WRONG;
        cluster.run(45);
        assertEquals("", cluster.takeCommands());
        assertEquals(
                Optional.of("status 500; not restarted: " + reason),
                web.stored().problem());
    }

    @Test
    void crashIsRepairedOnItsHostAndIsOneAlert() {
        monitorEverywhere();
        web.state = WRONG;
        cluster.await(2, 15, web::isUp);
        cluster.await(3, 15, cluster.inbox::hasMessages);

        assertEquals(RESTART, cluster.takeCommands());
        assertEquals("", operator.queue());
        assertEquals("warning service-restarted service web", cluster.inbox.take());
        assertEquals(
                1,
                cluster.events.stream()
                        .filter(each -> each.severity() != Severity.INFO)
                        .count());
        cluster.await(5, 8, cluster.inbox::hasMessages);
        assertEquals("ended service web", cluster.inbox.take());
    }

    @ParameterizedTest
    @CsvSource({"2, false", "3, false", "4, false", "5, true"})
    void failureMustBeConfirmedAndLastUntilTheRestartBegins(int failures, boolean isRestarted) {
        web.local.add(Handling.PROBE);
        web.on(cluster.n2);
        cluster.run(15);
        web.failNextProbes(failures);
        cluster.run(40);

        assertEquals(isRestarted ? RESTART : "", cluster.takeCommands());
        assertEquals(isRestarted, cluster.registry().restarts(web.key()).isPresent());
        assertEquals("", operator.queue());
    }

    @Test
    void failuresBetweenSuccessesDoNotAddUp() {
        web.on(cluster.n2);
        for (int round = 0; round < 4; round++) {
            cluster.run(25);
            web.failNextProbes(2);
        }
        assertEquals(List.of(), cluster.events);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "ONE_ACTION", "ACTION"})
    void failureThatARestartWouldNotEndOnlyAlerts(JustifiedRepair repair) {
        monitorEverywhere();
        web.state = Observation.of(StateCode.WRONG_ANSWER, "status 429", Presence.ANSWERING, repair);
        cluster.run(60);

        assertEquals(List.of(), cluster.events(EventType.ACTION));
        assertEquals("critical service-down service web", cluster.inbox.take());
    }

    @Test
    void pauseBetweenRestartsDoublesUpToFiveMinutes() {
        web.on(cluster.n2);
        cluster.run(15);
        for (int pause : new int[] {1, 10, 20, 40, 80, 160, 300, 300}) {
            cluster.run(1);
            web.state = DOWN;
            cluster.await(pause - 3, pause + 14, web::isUp);
        }
        cluster.await(595, 605, () -> cluster.alarms().isEmpty());
        web.state = DOWN;
        cluster.await(1, 15, web::isUp);
        assertEquals(
                1, cluster.registry().restarts(web.key()).orElseThrow().series().count());
        assertFalse(cluster.toString().contains("flapping"), cluster::toString);
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSED", "ANSWERING", "SILENT"})
    void serviceThatHasNotServedSinceTheStartOfItsNodeGetsTheActionTimeout(Presence presence) {
        web.state = WRONG.with(presence);
        web.on(cluster.n2);
        cluster.run(15);
        assertEquals(
                Optional.of("status 500; not restarted: it may still be starting"),
                web.stored().problem());

        cluster.await(ACTION_TIMEOUT - 15, ACTION_TIMEOUT, web::isUp);
    }

    @Test
    void failedRestartKeepsTheAlertAndIsRepeated() {
        monitorEverywhere();
        web.state = WRONG;
        web.started = WRONG;
        cluster.await(ACTION_TIMEOUT, 80, () -> cluster.commands.size() == 4);

        assertEquals("critical service-down service web", cluster.inbox.take());
        assertEquals("2 restart web running", operator.queue());
        assertEquals(
                2, cluster.registry().restarts(web.key()).orElseThrow().series().count());
        assertTrue(cluster.events(EventType.ACTION).stream().allMatch(each -> each.startsWith("info")));
    }

    @Test
    void restartCommandReplacesStopAndStart() {
        web.commands.add("restart");
        monitorEverywhere();
        web.state = WRONG;
        cluster.run(20);
        assertEquals("n2 restart web", cluster.takeCommands());
    }

    @Test
    void failedStopOfADeadServiceDoesNotPreventItsStart() {
        monitorEverywhere();
        web.failingCommands.add("stop");
        web.state = HUNG;
        cluster.run(25);
        assertEquals(RESTART, cluster.takeCommands());
    }

    @Test
    void requestedStopLastsUntilTheServiceRunsAgain() {
        monitorEverywhere();
        operator.act(ActionType.STOP, "web");
        assertEquals("n2 stop web", cluster.takeCommands());
        assertLeftAlone("a stop was requested");
        assertEquals("", cluster.inbox.take());

        web.state = UP;
        cluster.run(15);
        web.state = WRONG;
        cluster.await(2, 15, web::isUp);
    }

    @Test
    void requestedStopEndsTheWarningOfARestart() {
        monitorEverywhere();
        web.state = WRONG;
        cluster.run(20);
        operator.act(ActionType.STOP, "web");
        operator.act(ActionType.START, "web");
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void maintenanceOfTheServiceDelaysTheRestart() {
        monitorEverywhere();
        operator.maintain(web, 60);
        assertLeftAlone("web is in maintenance");
        cluster.await(17, 30, web::isUp);
    }

    @Test
    void maintenanceOfItsMachineForbidsTheRestart() {
        Daemon machine = new Daemon(cluster, "vm", cluster.n2.host).asMachine().on(cluster.n1);
        monitorEverywhere();
        operator.maintain(machine, 600);
        assertLeftAlone("vm is in maintenance");
    }

    @Test
    void maintenanceElsewhereDoesNotForbidIt() {
        Daemon machine = new Daemon(cluster, "vm", cluster.n1.host).asMachine().on(cluster.n1);
        Daemon neighbour = new Daemon(cluster, "cache", cluster.n2.host).on(cluster.n2);
        monitorEverywhere();
        operator.maintain(machine, 600);
        operator.maintain(neighbour, 600);
        cluster.n1.setMaintenance(true);
        web.state = WRONG;
        cluster.await(2, 15, web::isUp);
    }

    @Test
    void probesDuringTheMaintenanceOfItsNodeAreNoEvidence() {
        web.on(cluster.n2);
        cluster.run(15);
        cluster.n2.setMaintenance(true);
        assertLeftAlone("n2 is in maintenance");

        cluster.n2.setMaintenance(false);
        web.state = UP;
        web.failNextProbes(2);
        cluster.run(30);
        assertEquals(List.of(), cluster.events(EventType.ACTION));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void maintenanceThatBeginsWhileTheRestartIsQueuedPreventsIt(boolean isOfNode) {
        monitorEverywhere();
        cluster.onNextEvent(
                EventType.ACTION, isOfNode ? () -> cluster.n2.setMaintenance(true) : () -> operator.maintain(web, 600));
        web.state = WRONG;
        cluster.run(30);

        assertEquals(2, cluster.events(EventType.ACTION).size());
        assertEquals("", cluster.takeCommands());
    }

    @Test
    void nodeThatIsCutOffDuringARestartRunsNoFurtherCommand() {
        monitorEverywhere();
        web.stopped = WRONG;
        web.state = WRONG;
        cluster.await(2, 15, () -> !cluster.commands.isEmpty());
        cluster.n2.become(NodeState.SUSPECT);
        cluster.run(60);
        assertEquals("n2 stop web", cluster.takeCommands());
    }

    @Test
    void nothingIsRestartedWhileTheNodeOfTheHostIsCutOff() {
        monitorEverywhere();
        cluster.n2.become(NodeState.OFFLINE);
        web.state = WRONG;
        cluster.run(90);
        assertEquals("", cluster.takeCommands());

        cluster.n2.become(NodeState.ONLINE);
        cluster.await(2, 15, web::isUp);
    }

    @Test
    void serviceOfAPackageIsNotRestarted() {
        web.packageName = Optional.of("shop");
        monitorEverywhere();
        assertLeftAlone("the package shop runs it");
    }

    @ParameterizedTest
    @CsvSource({"slave, PROMOTE", "master, DEMOTE"})
    void serviceWhoseRoleAnActionHasSetIsNotRestarted(String role, ActionType change) {
        web.withRole(role, "shop");
        monitorEverywhere();
        operator.act(change, "web");
        cluster.takeCommands();
        assertLeftAlone("an action has set its role");
    }

    @Test
    void oneOfTwoMastersIsNotRestarted() {
        web.withRole("master", "shop");
        new Daemon(cluster, "rival", cluster.n1.host).withRole("master", "shop").on(cluster.n1);
        monitorEverywhere();
        assertLeftAlone("rival is a master, too");
    }

    @ParameterizedTest
    @CsvSource({"slave, shop, shop", "master, shop, other", "master, '', ''"})
    void masterThatIsNoRivalDoesNotForbidTheRestart(String role, String group, String groupOfMaster) {
        web.withRole(role, group);
        new Daemon(cluster, "db", cluster.n1.host)
                .withRole("master", groupOfMaster)
                .on(cluster.n1);
        monitorEverywhere();
        web.state = WRONG;
        cluster.await(2, 15, web::isUp);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failedRestartOfAnOperatorForbidsNoRepairUnlessAnotherActionWaits(boolean isFollowed) {
        monitorEverywhere();
        web.failingCommands.add("start");
        operator.services().act(ActionType.RESTART, operator.select("web"), ActionOptions.DEFAULT);
        if (isFollowed) {
            operator.act(ActionType.STOP, "web");
        }
        cluster.run(30);
        web.failingCommands.clear();
        web.state = UP;
        cluster.run(60);
        web.state = WRONG;
        cluster.run(20);
        assertEquals(!isFollowed, web.isUp());
    }

    @Test
    void failedStopOfAnOperatorForbidsTheRestart() {
        monitorEverywhere();
        web.failingCommands.add("stop");
        operator.act(ActionType.STOP, "web");
        cluster.takeCommands();
        assertLeftAlone("action 1 is not complete");
    }

    @ParameterizedTest
    @CsvSource({"shop, true, false", "shop, false, true", "'', true, true"})
    void onlyARequestedActionInItsClusterDelaysTheRestart(String group, boolean isRequested, boolean isRestarted) {
        web.withRole("slave", group);
        Daemon other = new Daemon(cluster, "db", cluster.n1.host)
                .withRole("slave", group)
                .withRestarts()
                .on(cluster.n1);
        monitorEverywhere();
        other.started = WRONG;
        if (isRequested) {
            operator.act(ActionType.RESTART, "db");
        }
        other.state = WRONG;
        cluster.await(0, 15, () -> !operator.queue().isEmpty());
        web.state = WRONG;
        cluster.run(20);
        assertEquals(isRestarted, web.isUp());
    }

    @ParameterizedTest
    @CsvSource({
        "127.0.0.1, false, true",
        "n2.test, false, true",
        "n2.example.test, true, true",
        "far.test, true, true",
        "far.test, false, false",
        "n1.test, true, false"
    })
    void onlyTheNodeOnItsHostRestartsIt(String host, boolean hasLocalCommands, boolean isRestarted) {
        Daemon daemon = new Daemon(cluster, "db", host).withRestarts();
        daemon.local.removeIf(any -> !hasLocalCommands);
        daemon.on(cluster.n2);
        cluster.run(15);
        daemon.state = WRONG;
        cluster.run(30);
        assertEquals(isRestarted, daemon.isUp());
    }

    @ParameterizedTest
    @CsvSource({"n1.test, false", "alias.test, true"})
    void defaultCommandsRepairNoServiceOnTheHostOfAnotherNode(String host, boolean isRestarted) {
        Daemon daemon = new Daemon(cluster, "db", host)
                .withRestarts()
                .withDefaultCommands()
                .on(cluster.n2);
        cluster.run(15);
        cluster.n1.delete();
        daemon.state = WRONG;
        cluster.run(30);
        assertEquals(isRestarted, daemon.isUp());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failureThatTheMonitoringNodeDoesNotSeeCountsOnlyForALocalProbe(boolean isLocal) {
        Daemon daemon = new Daemon(cluster, "db", "127.0.0.1").withRestarts();
        if (isLocal) {
            daemon.local.add(Handling.PROBE);
        }
        daemon.on(cluster.n1, cluster.n2);
        cluster.run(15);
        daemon.unreachableFrom.add(daemon.shown().node().orElseThrow().equals("n1") ? "n2" : "n1");
        cluster.run(30);
        assertEquals(isLocal, !cluster.commands.isEmpty());
    }

    @Test
    void restartThatTheOthersHaveGivenUpRunsNoFurtherCommand() {
        monitorEverywhere();
        web.stopped = WRONG;
        web.state = WRONG;
        cluster.await(2, 15, () -> !cluster.commands.isEmpty());
        cluster.n2.become(NodeState.OFFLINE);
        cluster.run(2);
        cluster.n2.become(NodeState.ONLINE);
        operator.maintain(web, 600);
        cluster.run(60);
        assertEquals("n2 stop web", cluster.takeCommands());
    }

    @ParameterizedTest
    @EnumSource(names = {"STOP", "RESTART"})
    void requestWithAnUnknownOutcomeForbidsTheRestart(ActionType type) {
        monitorEverywhere();
        web.fatalCommands.add("stop");
        operator.act(type, "web");
        cluster.n2.start();
        cluster.takeCommands();
        assertLeftAlone("action 1 is not complete");
    }

    @Test
    void restartWhoseNodeWasLostBlocksNoLaterOne() {
        monitorEverywhere();
        web.fatalCommands.add("stop");
        web.state = WRONG;
        cluster.run(20);
        assertEquals("", operator.queue());
        cluster.n2.start();
        cluster.await(ACTION_TIMEOUT, 2 * ACTION_TIMEOUT, web::isUp);
    }

    @Test
    void commandThatNoNodeMayRunIsAProblemBeforeItIsNeeded() {
        new Daemon(cluster, "unmatched", "alias.test").withLocalCommands().on(cluster.n1, cluster.n2);
        new Daemon(cluster, "on-one-node", "alias.test").withLocalCommands().on(cluster.n1);
        new Daemon(cluster, "anywhere", "alias.test").on(cluster.n1, cluster.n2);
        monitorEverywhere();

        assertEquals(
                List.of("service-host-unmatched service unmatched"),
                cluster.status().problems().stream()
                        .map(each -> each.code().word() + " " + each.subject())
                        .toList());
    }
}
