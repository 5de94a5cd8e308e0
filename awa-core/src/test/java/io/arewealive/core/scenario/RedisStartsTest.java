package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.ReplicationState;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A failed Redis primary does not start beside a running replica. */
@Tag("H17")
class RedisStartsTest {

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon a = new Daemon(cluster, "a", cluster.n1.host)
            .withRole("master", "cache")
            .with(it -> it.isRedis = true);
    private final Daemon b =
            new Daemon(cluster, "b", cluster.n2.host).withRole("slave", "cache").with(it -> it.isRedis = true);

    private void monitor() {
        a.on(cluster.n1);
        b.on(cluster.n2);
        cluster.run(15);
    }

    @ParameterizedTest
    @CsvSource({"START, 0", "START, 15", "RESTART, 0", "RESTART, 15"})
    void failedPrimaryStartsOnlyWithTheOverride(ActionType type, int secondsLater) {
        monitor();
        a.state = DOWN;
        cluster.run(secondsLater);

        operator.act(type, "a");
        assertEquals("", cluster.takeCommands());
        assertEquals("1 " + type.word() + " a failed", operator.queue());

        operator.services().act(type, operator.select("a"), Operator.UNCHECKED);
        cluster.run(5);
        assertTrue(a.isUp());
        assertEquals("", operator.queue());
    }

    @Test
    void failedPrimaryIsNotRepairedAndTheStatusAdvisesASwitch() {
        a.withRestarts();
        b.state = UP.with(ReplicationState.DISCONNECTED);
        monitor();
        a.state = DOWN;
        cluster.run(60);

        assertEquals("", cluster.takeCommands());
        String remedy = cluster.status().problems().get(0).remedy();
        assertTrue(remedy.contains("awa services switch b"), remedy);
        assertFalse(remedy.contains("awa services restart"), remedy);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void requestedStopPermitsAStartUnlessThePrimaryHadFailed(boolean hasFailed) {
        monitor();
        a.state = hasFailed ? DOWN : UP;
        cluster.run(15);
        operator.act(ActionType.STOP, "a");
        cluster.run(30);

        operator.act(ActionType.START, "a");

        assertEquals(!hasFailed, a.isUp());
    }

    @Test
    void runningPrimaryCanBeRestarted() {
        monitor();
        operator.act(ActionType.RESTART, "a");
        assertEquals("n1 stop a, n1 start a", cluster.takeCommands());
    }

    @Test
    void replacedPrimaryStartsAsAReplica() {
        monitor();
        a.state = DOWN;
        a.failingCommands.add("demote");
        cluster.run(15);
        operator.switchTo("b");
        operator.actions().forget(1);
        cluster.run(5);
        a.failingCommands.clear();
        cluster.takeCommands();

        operator.act(ActionType.START, "a");

        assertEquals("n1 start a, n1 demote a", cluster.takeCommands());
    }

    @ParameterizedTest
    @ValueSource(strings = {"another product", "replica is down", "replica is a primary"})
    void primaryThatCanEraseNothingIsRepaired(String situation) {
        switch (situation) {
            case "another product" -> a.isRedis = false;
            case "replica is down" -> b.state = DOWN;
            default -> b.state = UP.with(ReplicationState.PRIMARY);
        }
        a.withRestarts();
        monitor();
        a.state = DOWN;
        cluster.run(30);

        assertEquals("n1 stop a, n1 start a", cluster.takeCommands());
    }
}
