package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.HUNG;
import static io.arewealive.core.scenario.Daemon.OFF;
import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionCondition;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Actions that wait for a state, and the machines below services. */
@Tag("H11")
@Tag("H13")
class DelayedActionsTest {

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon web =
            new Daemon(cluster, "web", cluster.n2.host).withRestarts().on(cluster.n2);
    private final Daemon machine =
            new Daemon(cluster, "vm", "far.test").asMachine().on(cluster.n1);
    private final Daemon db = new Daemon(cluster, "db", "far.test")
            .with(it -> it.commands.addAll(List.of("bootstrap", "remove")))
            .on(cluster.n3);

    @BeforeEach
    void probe() {
        cluster.run(5);
    }

    private void stopWhen(String target, Level level, String host, String state, String name) {
        var condition = new ActionCondition(level, host, state, Optional.ofNullable(name));
        operator.actions()
                .add(List.of(new ActionRequest(
                        new ActionOrder(Level.SERVICES, ActionType.STOP, target), Optional.of(condition), false)));
        cluster.run(3);
    }

    @ParameterizedTest
    @CsvSource({
        "SERVICES, far.test, running, , true",
        "SERVICES, '', running, db, true",
        "SERVICES, far.test, running, web, false",
        "SERVICES, n1.test, running, , false",
        "SERVICES, far.test, stopped, , false",
        "INSTANCES, far.test, running, db, false",
        "INSTANCES, n1.test, running, , true",
        "INSTANCES, n1.test, stopped, , false",
        "INSTANCES, other.test, running, , false"
    })
    void conditionMustMatchInAllItsParts(Level level, String host, String state, String name, boolean runs) {
        stopWhen("web", level, host, state, name);
        assertEquals(runs ? "n2 stop web" : "", cluster.takeCommands());
    }

    @Test
    void requestedStopFulfilsTheConditionStopped() {
        stopWhen("web", Level.INSTANCES, "far.test", "stopped", null);
        operator.actOnMachine(ActionType.STOP, "vm");
        assertEquals("n1 stop vm, n2 stop web", cluster.takeCommands());
    }

    @Test
    void degradedServiceFulfilsTheConditionRunning() {
        db.state = UP.with(StateCode.DEGRADED, Optional.of("slow"));
        cluster.run(15);
        stopWhen("web", Level.SERVICES, "", "running", "db");
        assertEquals("n2 stop web", cluster.takeCommands());
    }

    @Test
    void delayedActionWaitsOnlyForTheRunningOneOfItsOwnTarget() {
        db.started = WRONG;
        operator.act(ActionType.RESTART, "db");
        stopWhen("db", Level.INSTANCES, "far.test", "running", null);
        operator.act(ActionType.STOP, "web");
        assertEquals("1 restart db running, 2 stop db waiting", operator.queue());
        assertEquals(
                Optional.of("for action 1"),
                operator.actions()
                        .queued()
                        .waitsFor(operator.actions().queued().actions().get(2L)));
    }

    @Test
    void waitingActionDelaysNeitherARepairNorARequest() {
        stopWhen("web", Level.SERVICES, "", "wrong answer", "db");
        web.state = WRONG;
        cluster.await(2, 15, web::isUp);
        operator.act(ActionType.RESTART, "web");
        assertEquals("1 stop web waiting", operator.queue());

        db.state = WRONG;
        cluster.await(2, 15, () -> !web.isUp());
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false", "2, false"})
    void maintenanceOfItsHostOrOfItsRunnerDelaysOnlyAnActionWithACondition(int node, boolean runs) {
        Daemon cache = new Daemon(cluster, "cache", cluster.n2.host).on(cluster.n3);
        cluster.run(5);
        cluster.nodes.get(node).setMaintenance(true);
        stopWhen("cache", Level.SERVICES, "", "running", "db");
        assertEquals(runs, !cache.isUp());
        operator.act(ActionType.STOP, "cache");
        assertFalse(cache.isUp());
    }

    @Test
    void delayedLocalCommandWaitsForItsHost() {
        web.on(cluster.n3);
        cluster.n2.kill();
        stopWhen("web", Level.SERVICES, "", "running", "db");
        assertEquals("1 stop web waiting", operator.queue());
        cluster.n2.start();
        cluster.run(5);
        assertEquals("n2 stop web", cluster.takeCommands());
    }

    @ParameterizedTest
    @CsvSource({
        "true, START, db, start vm/bootstrap db/start db, bootstrap db/start db",
        "true, RESTART, db, start vm/restart db, restart db",
        "true, STOP, db, stop db, stop db",
        "true, START, web, start web, start web",
        "false, START, db, start db, start db"
    })
    void machineIsStartedOnceAndOnlyIfTheActionNeedsIt(
            boolean isOff, ActionType type, String name, String first, String second) {
        machine.state = isOff ? OFF : UP;
        cluster.run(15);
        for (String expected : List.of(first, second)) {
            assertEquals(
                    expected,
                    operator.services().act(type, operator.select(name), ActionOptions.DEFAULT).stream()
                            .map(each -> each.order().type().word() + " "
                                    + each.order().name())
                            .collect(Collectors.joining("/")));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, true", "false, false"})
    void machineThatStopsByWayOfAnotherStateWarnsOnlyIfItHasRun(boolean hasRun, boolean warns) {
        Daemon other = new Daemon(cluster, "other", "other.test").asMachine().on(cluster.n1);
        for (Observation state : List.of(hasRun ? UP : OFF, HUNG.with(StateCode.PENDING, Optional.empty()), OFF)) {
            other.state = state;
            cluster.run(15);
        }
        assertEquals(warns, !cluster.alarms().isEmpty());
        assertTrue(cluster.events(EventType.INSTANCE).get(1).startsWith(warns ? "warning" : "info"));
    }

    @Test
    void silentMachineAndRemovedServiceCountAsStopped() {
        operator.act(ActionType.REMOVE, "db");
        machine.state = HUNG;
        machine.failingCommands.add("stop");
        operator.actOnMachine(ActionType.STOP, "vm");
        assertTrue(cluster.registry().desiredState(db.key()).stopped());
        assertTrue(cluster.registry().desiredState(machine.key()).stopped());
    }

    @Test
    void eachMachineIsStartedAlsoAfterAFailedStartAndNoneIsWaitedFor() {
        Daemon other = new Daemon(cluster, "other", "other.test").asMachine().on(cluster.n1);
        new Daemon(cluster, "cache", "other.test").on(cluster.n1);
        List.of(machine, other).forEach(each -> {
            each.state = OFF;
            each.started = OFF;
        });
        machine.failingCommands.add("start");
        cluster.run(15);
        operator.actOnMachine(ActionType.START, "vm");
        machine.failingCommands.clear();

        operator.services().act(ActionType.START, operator.select("cache"), ActionOptions.DEFAULT);
        operator.act(ActionType.START, "db");
        assertEquals("n1 start vm, n1 start other, n1 start vm", cluster.takeCommands());
        assertEquals("3 start cache waiting, 5 bootstrap db waiting, 6 start db waiting", operator.queue());
    }

    @ParameterizedTest
    @CsvSource({"n2.test, ''", "other.test, 1 restart cache waiting"})
    void machineThatCannotBeStartedIsWaitedForUnlessItHasAnOnlineNode(String host, String queue) {
        new Daemon(cluster, "other", host)
                .asMachine()
                .with(it -> it.commands.clear())
                .on(cluster.n1)
                .state = OFF;
        new Daemon(cluster, "cache", host).on(cluster.n1);
        cluster.run(15);
        operator.act(ActionType.RESTART, "cache");
        assertEquals(queue, operator.queue());
    }

    @Test
    void actionsWithOneConditionRunInOrder() {
        web.failingCommands.add("stop");
        stopWhen("web", Level.INSTANCES, "far.test", "stopped", null);
        stopWhen("db", Level.INSTANCES, "far.test", "stopped", null);
        operator.actOnMachine(ActionType.STOP, "vm");
        assertEquals("1 stop web failed, 2 stop db waiting", operator.queue());
    }
}
