package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.ACTION_TIMEOUT;
import static io.arewealive.core.scenario.Daemon.HUNG;
import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static io.arewealive.core.scenario.Operator.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.operation.TargetSelection;
import io.arewealive.core.fleet.service.DesiredServiceState;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.NodeState;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where, when and how often a requested action runs. */
@Tag("H10")
class ActionsTest {

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon web = new Daemon(cluster, "web", cluster.n2.host).on(cluster.n2, cluster.n3);

    @BeforeEach
    void probe() {
        cluster.run(5);
    }

    private void request(ActionType type, int retries, boolean isIdempotent) {
        operator.services()
                .act(type, operator.select("web"), new ActionOptions(Optional.empty(), retries, isIdempotent));
    }

    @Test
    void actionsOnOneServiceRunInOrderOnItsHost() {
        List.of(ActionType.START, ActionType.STOP, ActionType.START, ActionType.STOP)
                .forEach(type -> request(type, 0, false));
        cluster.run(10);

        assertEquals("n2 stop web, n2 start web, n2 stop web", cluster.takeCommands());
        assertEquals(
                Map.of(
                        "AWA_ACTION",
                        "stop",
                        "AWA_ACTION_ID",
                        "4",
                        "AWA_SERVICE",
                        "web",
                        "AWA_HOST",
                        "n2.test",
                        "AWA_ROLE",
                        "na",
                        "AWA_CLUSTER",
                        ""),
                web.environment);
    }

    @Test
    void failedActionIsRetriedAndThenBlocksItsFollowers() {
        web.failingCommands.add("stop");
        request(ActionType.STOP, 2, false);
        request(ActionType.START, 0, false);
        cluster.run(20);
        assertEquals("n2 stop web, n2 stop web, n2 stop web", cluster.takeCommands());
        assertEquals("1 stop web failed, 2 start web waiting", operator.queue());
        assertEquals("warning action-failed action 1", cluster.inbox.take());
        assertEquals(
                1,
                cluster.events.stream()
                        .filter(each -> each.severity() != Severity.INFO)
                        .count());
        assertRejected("has not failed", () -> operator.actions().retry(2));

        web.failingCommands.clear();
        operator.actions().retry(1);
        cluster.run(10);
        assertEquals("n2 stop web, n2 start web", cluster.takeCommands());
        assertRejected("there is no action 1", () -> operator.actions().retry(1));
    }

    @Test
    void startMutesItsServiceUntilItTimesOut() {
        web.started = WRONG;
        operator.act(ActionType.RESTART, "web");
        assertEquals(StateCode.STARTING, web.shown().code());
        assertRejected("is running", () -> operator.actions().cancel(1));
        request(ActionType.STOP, 0, false);
        assertEquals(1, operator.actions().clear());

        cluster.await(
                ACTION_TIMEOUT - 5, ACTION_TIMEOUT, () -> !cluster.alarms().isEmpty());
        assertEquals("1 restart web failed", operator.queue());
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, true", "ABSENT, true", "SILENT, false", "ANSWERING, false", "UNKNOWN, false", "SERVING, false"
    })
    void failedStopCountsOnlyIfTheServiceIsKnownToBeGone(Presence presence, boolean isStopped) {
        web.state = WRONG.with(presence);
        web.failingCommands.add("stop");
        operator.act(ActionType.STOP, "web");
        assertEquals(isStopped, cluster.registry().desiredState(web.key()).stopped());
    }

    @ParameterizedTest
    @CsvSource({"REFUSED, 0, ''", "ANSWERING, 30, ''", "SERVING, 40, 1 stop web failed"})
    void stopWaitsForAServiceThatStillAnswers(Presence presence, int seconds, String queue) {
        web.stopped = WRONG.with(presence);
        request(ActionType.STOP, 0, false);
        cluster.await(seconds, seconds + 2, () -> operator.queue().equals(queue));
    }

    @ParameterizedTest
    @CsvSource({
        "false, false, 1 restart web unknown, ''",
        "false, true, 1 restart web unknown, ''",
        "true, false, '', 'n3 stop web, n3 start web'",
        "true, true, '', 'n2 stop web, n2 start web'"
    })
    void actionOfALostNodeIsRepeatedOnlyIfItIsIdempotent(
            boolean isIdempotent, boolean returnsAtOnce, String queue, String commands) {
        web.started = WRONG;
        request(ActionType.RESTART, 1, isIdempotent);
        cluster.run(3);
        cluster.takeCommands();
        web.started = UP;
        cluster.n2.kill();
        if (returnsAtOnce) {
            cluster.n2.start();
        }
        cluster.run(10);

        assertEquals(queue, operator.queue());
        assertEquals(commands, cluster.takeCommands());
        assertEquals(!isIdempotent, cluster.alarms().contains("warning action-failed action 1"));
        assertEquals(
                isIdempotent ? 0 : 1,
                cluster.events(EventType.ACTION).stream()
                        .filter(each -> !each.startsWith("info"))
                        .count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void localCommandNeverRunsOnAnotherHost(boolean isNodeDeleted) {
        new Daemon(cluster, "db", cluster.n2.host).withLocalCommands().on(cluster.n2, cluster.n3);
        cluster.run(5);
        cluster.n2.kill();
        if (isNodeDeleted) {
            cluster.n2.delete();
        }
        cluster.run(30);
        operator.act(ActionType.STOP, "all");

        assertEquals("n3 stop web", cluster.takeCommands());
        assertEquals("1 stop db failed", operator.queue());
    }

    @ParameterizedTest
    @ValueSource(strings = {"offline", "deleted", "deleted, and the others restarted", "moved"})
    void commandRunsOnlyOnAHostThatHasHadANodeByDefault(String situation) {
        new Daemon(cluster, "db", cluster.n2.host)
                .with(it -> it.commands.add("remove"))
                .withDefaultCommands()
                .on(cluster.n1, cluster.n2, cluster.n3);
        cluster.run(5);
        switch (situation) {
            case "offline" -> cluster.n2.kill();
            case "moved" -> cluster.n2.set(Map.of("host", "new.test", "name", "new"));
            default -> cluster.n2.delete();
        }
        if (situation.endsWith("restarted")) {
            cluster.nodes.forEach(ScenarioNode::start);
        }
        cluster.run(30);
        operator.act(ActionType.REMOVE, "db");

        assertEquals("", cluster.takeCommands());
        assertEquals("1 remove db failed", operator.queue());
    }

    @Test
    void commandOverSshReachesAHostWithoutANodeByDefault() {
        new Daemon(cluster, "db", "far.test").withDefaultCommands().on(cluster.n2, cluster.n3);
        cluster.run(5);
        assertEquals(List.of(), cluster.alarms());
        cluster.n2.kill();
        operator.act(ActionType.STOP, "db");
        assertEquals("n3 stop db", cluster.takeCommands());
    }

    @Test
    void localCommandThatSeveralHostsHaveRunsOnNoneForAnUnknownHost() {
        new Daemon(cluster, "db", "far.test").withLocalCommands().on(cluster.n2, cluster.n3);
        cluster.run(5);
        operator.act(ActionType.STOP, "db");
        assertEquals("1 stop db failed", operator.queue());
    }

    @Test
    void startOnAStoppedMachineStartsThatFirst() {
        Daemon machine = new Daemon(cluster, "vm", "far.test").asMachine().on(cluster.n1);
        Daemon db = new Daemon(cluster, "db", "far.test")
                .with(it -> it.commands.add("bootstrap"))
                .on(cluster.n1);
        db.state = HUNG;
        machine.started = HUNG.with(StateCode.PENDING, Optional.empty());
        cluster.run(5);
        operator.actOnMachine(ActionType.STOP, "vm");
        operator.act(ActionType.START, "db");
        assertEquals("n1 stop vm, n1 start vm", cluster.takeCommands());
        assertEquals(StateCode.DELAYED, db.shown().code());

        operator.maintain(machine, 60);
        machine.state = UP;
        cluster.await(60, 63, db::isUp);
        assertEquals("n1 bootstrap db, n1 start db", cluster.takeCommands());
    }

    @Test
    void actionExpiresWhileNoNodeCanRunIt() {
        new Daemon(cluster, "db", "far.test").on(cluster.n3);
        cluster.run(5);
        cluster.n3.stop();
        operator.services()
                .act(
                        ActionType.STOP,
                        operator.select("db"),
                        new ActionOptions(Optional.of(cluster.now().plusSeconds(20)), 3, false));
        cluster.await(20, 21, () -> operator.queue().equals("1 stop db failed"));
    }

    @ParameterizedTest
    @CsvSource({
        "all, all, a b web",
        "shop, all, a",
        "n2.test, all, web",
        "local, all, a b",
        "all, db, a",
        "all, postgres, a"
    })
    void requestSelectsByGroupAndType(String group, String type, String names) {
        new Daemon(cluster, "a", cluster.n1.host).withRole("slave", "shop").on(cluster.n3);
        new Daemon(cluster, "b", "127.0.0.1").on(cluster.n1);
        new Daemon(cluster, "watched", "127.0.0.1")
                .with(it -> it.commands.clear())
                .on(cluster.n1);
        cluster.run(5);
        var queued = operator.services()
                .act(ActionType.STOP, TargetSelection.of(group, type, cluster.status()), ActionOptions.DEFAULT);
        assertEquals(
                List.of(names.split(" ")),
                queued.stream().map(each -> each.order().name()).toList());
    }

    @Test
    void impossibleRequestIsRejected() {
        new Daemon(cluster, "db", "127.0.0.1")
                .with(it -> it.commands.clear())
                .with(it -> it.packageName = Optional.of("shop"))
                .on(cluster.n2);
        cluster.run(5);
        assertRejected("no service matches", () -> operator.act(ActionType.STOP, "local"));
        assertRejected("no instance matches", () -> operator.actOnMachine(ActionType.STOP, "web"));
        assertRejected("no node can install web", () -> operator.act(ActionType.INSTALL, "web"));
        assertRejected(
                "db is run by the package shop",
                () -> operator.services().rollingRestart(operator.select("all"), ActionOptions.DEFAULT));
        assertEquals("", operator.queue());
    }

    @Test
    void nodeRunsSixteenActionsOrRepairsAtOnce() {
        List<Daemon> all = IntStream.range(0, 18)
                .mapToObj(number -> new Daemon(cluster, "s" + number, cluster.n1.host)
                        .withRestarts()
                        .on(cluster.n1))
                .toList();
        cluster.run(5);
        for (Daemon each : all) {
            each.started = WRONG;
            each.state = WRONG;
        }
        cluster.run(35);
        assertEquals(
                16,
                cluster.commands.stream().filter(each -> each.contains("start")).count());

        cluster.commands.clear();
        operator.act(ActionType.START, cluster.n1.host); // the waiting repairs yield to these
        assertEquals(
                16,
                cluster.commands.stream().filter(each -> each.contains("start")).count());
    }

    @Test
    void failedRestartOfAServingServiceStartsNothingAndIsReplacedOnlyByItsRepetition() {
        web.failingCommands.add("stop");
        operator.act(ActionType.RESTART, "web");
        operator.act(ActionType.START, "web");
        assertEquals("n2 stop web", cluster.takeCommands());
        assertEquals("1 restart web failed", operator.queue());

        request(ActionType.RESTART, 0, false);
        request(ActionType.STOP, 0, false);
        cluster.run(5);
        request(ActionType.RESTART, 0, false);
        assertEquals("3 restart web failed, 4 stop web waiting, 5 restart web waiting", operator.queue());
    }

    @Test
    void actionThatKeepsEndingItsNodeIsTriedFourTimes() {
        web.started = WRONG;
        request(ActionType.RESTART, 0, true);
        for (int attempt = 0; attempt < 6; attempt++) {
            cluster.run(10);
            cluster.n2.start();
        }
        assertEquals(8, cluster.commands.size());
        assertEquals("1 restart web failed", operator.queue());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void commandThatWorksFromAnywhereIsPreferredToAMisplacedLocalOne(boolean isFirstLocal) {
        new Daemon(cluster, "db", cluster.n2.host).withLocalCommands().on(isFirstLocal ? cluster.n1 : cluster.n3);
        new Daemon(cluster, "db", cluster.n2.host).on(isFirstLocal ? cluster.n3 : cluster.n1);
        cluster.run(5);
        operator.act(ActionType.STOP, "db");
        assertEquals(isFirstLocal ? "n3 stop db" : "n1 stop db", cluster.takeCommands());
    }

    @Test
    void localCommandOfALoopbackServiceRunsWhereItIsProbed() {
        Daemon db = new Daemon(cluster, "db", "127.0.0.1").withLocalCommands().on(cluster.n2, cluster.n3);
        cluster.run(5);
        String home = db.shown().node().orElseThrow();
        operator.act(ActionType.STOP, "db");
        (home.equals("n2") ? cluster.n2 : cluster.n3).kill();
        operator.act(ActionType.START, "db");
        assertEquals(home + " stop db", cluster.takeCommands());
    }

    @Test
    void nodeThatWasTakenForLostBeginsNoActionBesideItsFormerOne() {
        web.started = WRONG;
        operator.act(ActionType.RESTART, "web");
        cluster.n2.become(NodeState.OFFLINE);
        cluster.run(2);
        cluster.n2.become(NodeState.ONLINE);
        operator.act(ActionType.STOP, "web");
        assertEquals("1 restart web unknown, 2 stop web waiting", operator.queue());
        cluster.await(25, ACTION_TIMEOUT, () -> cluster.commands.size() == 3);
    }

    @Test
    void nodeWithoutTheCommandDoesNotMakeTheHostOfAServiceAmbiguous() {
        new Daemon(cluster, "db", "far.test")
                .withLocalCommands()
                .on(cluster.n2)
                .with(it -> it.commands.clear())
                .on(cluster.n3);
        cluster.run(5);
        operator.act(ActionType.STOP, "db");
        assertEquals("n2 stop db", cluster.takeCommands());
    }

    @Test
    void nodeRunsAnyNumberOfActionsOneAfterAnother() {
        IntStream.range(0, 20).forEach(any -> request(ActionType.STOP, 0, false));
        cluster.await(1, 30, () -> operator.queue().isEmpty());
    }

    @ParameterizedTest
    @CsvSource({"SUSPECT, running", "LEFT, unknown", "OFFLINE, unknown"})
    void actionIsGivenUpOnlyWhenItsNodeIsGone(NodeState node, String action) {
        web.started = WRONG;
        operator.act(ActionType.RESTART, "web");
        cluster.n2.become(node);
        cluster.run(5);
        assertEquals("1 restart web " + action, operator.queue());
    }

    @ParameterizedTest
    @EnumSource(names = {"START", "RESTART"})
    void startOrRestartEndsARequestedStopButNoMaintenance(ActionType type) {
        operator.maintain(web, 600);
        operator.act(ActionType.STOP, "web");
        operator.act(type, "web");
        DesiredServiceState desired = cluster.registry().desiredState(web.key());
        assertEquals(
                List.of(false, true),
                List.of(desired.stopped(), desired.maintenance().isPresent()));
    }
}
