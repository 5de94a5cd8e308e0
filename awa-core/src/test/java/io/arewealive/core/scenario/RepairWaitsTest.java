package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.HUNG;
import static io.arewealive.core.scenario.Daemon.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.UnitState;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repair waits for as long as there is a reason, and no longer. The action timeout is 40 s. */
@Tag("H10")
class RepairWaitsTest {

    private static final String RESTART = "n2 stop web, n2 start web";
    private static final UnitState CHANGING = new UnitState.Changing("web.service");
    private static final UnitState FAILED = new UnitState.Down("web.service");

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon web = new Daemon(cluster, "web", cluster.n2.host).withRestarts();

    private void monitorUnit() {
        web.unit = new UnitState.Active("web.service", cluster.nanos());
        web.on(cluster.n2);
        cluster.run(15);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartByAnAdministratorIsNotAborted(boolean isActiveAtOnce) {
        monitorUnit();
        web.state = DOWN;
        web.unit = isActiveAtOnce ? new UnitState.Active("web.service", cluster.nanos()) : CHANGING;
        cluster.run(30);
        assertTrue(web.stored().problem().orElseThrow().contains("web.service"));

        web.state = UP;
        cluster.run(60);

        assertEquals("", cluster.takeCommands());
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void unitThatNeverFinishesStartingIsRestartedAfterTheTimeout() {
        monitorUnit();
        web.state = DOWN;
        web.unit = CHANGING;

        cluster.await(40, 55, web::isUp);
    }

    @Test
    void crashLoopInSystemdDoesNotExtendTheWait() {
        monitorUnit();
        web.state = DOWN;

        for (int crash = 0; crash < 7; crash++) {
            web.unit = CHANGING;
            cluster.run(4);
            web.unit = new UnitState.Active("web.service", cluster.nanos());
            cluster.run(4);
        }

        assertEquals(RESTART, cluster.takeCommands());
    }

    @Test
    void waitEndsWhenTheUnitFails() {
        monitorUnit();
        web.state = DOWN;
        web.unit = CHANGING;
        cluster.run(20);

        web.unit = FAILED;

        cluster.await(2, 7, web::isUp);
    }

    @Test
    void activeUnitThatHangsIsRestartedAtOnce() {
        monitorUnit();
        web.state = HUNG;

        cluster.await(2, 15, web::isUp);
    }

    @Test
    void unitThatFailedWhileItsNodeWasStoppedIsRestartedAtOnce() {
        monitorUnit();
        cluster.n2.stop();
        web.state = DOWN;
        web.unit = FAILED;

        cluster.n2.start();

        cluster.await(2, 10, web::isUp);
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 600})
    void unitThatFailsRightAfterItsRepairIsRestartedAfterThePause(int interval) {
        web.every(interval);
        monitorUnit();
        web.unit = FAILED;
        beginFutileRepair();

        cluster.await(7, 15, web::isUp);
    }

    @Test
    void requestDoesNotQueueBehindAWaitingRepair() {
        web.on(cluster.n2);
        cluster.run(15);
        beginFutileRepair();

        operator.act(ActionType.START, "web");

        assertEquals("n2 start web", cluster.takeCommands());
        assertEquals("", operator.queue());
    }

    private void beginFutileRepair() {
        web.state = DOWN;
        web.started = DOWN;
        cluster.await(2, 610, () -> cluster.commands.size() == 2);
        assertEquals(RESTART, cluster.takeCommands());
        web.started = UP;
    }

    @Test
    void hourlyCheckIsRepairedRightAfterMaintenance() {
        cluster.n2.setMaintenance(true);
        Daemon disk = new Daemon(cluster, "disk", cluster.n2.host).every(3_600);
        disk.state = DOWN;
        disk.asCheckOn(cluster.n2, "", Optional.empty());
        cluster.run(60);

        cluster.n2.setMaintenance(false);

        cluster.await(1, 5, disk::isUp);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedServiceLosesItsMaintenanceUnlessANodeStillConfiguresIt(boolean isConfigured) {
        web.commands.removeIf(any -> !isConfigured);
        operator.services().define("web", Map.of("probe", "tcp", "port", "80"));
        web.on(cluster.n2);
        cluster.run(5);
        operator.maintain(web, 3_600);

        operator.services().delete("web");

        assertEquals(
                isConfigured,
                cluster.registry().desiredState(web.key()).maintenance().isPresent());
    }
}
