package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.service.Observation;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.Finding;
import io.arewealive.heartbeat.StateCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A service that the application adds without a host, so that each instance has its own result. */
class InstanceServicesTest {
    private static final Observation SLOW = Observation.of(Finding.of(StateCode.DEGRADED, "7 orders wait"));

    private final Scenario scenario = new Scenario();
    private final Daemon queue = new Daemon(scenario, "queue", "127.0.0.1")
            .with(daemon -> {
                daemon.isPerInstance = true;
                daemon.commands.clear();
            })
            .on(scenario.n1, scenario.n2, scenario.n3);

    @BeforeEach
    void start() {
        scenario.run(130);
    }

    @Test
    void failureOfAnyInstanceIsReportedWithItsName() {
        for (ScenarioNode node : scenario.nodes) {
            queue.stateOn.put(node.name, Daemon.WRONG);
            scenario.await(0, 20, () -> queue.shown().code() == StateCode.WRONG_ANSWER);
            assertEquals(
                    Optional.of("status 500 (on " + node.name + ")"),
                    queue.shown().problem());

            queue.stateOn.clear();
            scenario.await(0, 20, () -> scenario.alarms().isEmpty());
        }
    }

    @Test
    void worstResultCountsUntilAllInstancesHaveRecovered() {
        queue.stateOn.putAll(Map.of("n1", SLOW, "n2", Daemon.WRONG, "n3", Daemon.WRONG));
        scenario.run(30);
        assertEquals(StateCode.WRONG_ANSWER, queue.shown().code());
        scenario.events.clear();

        queue.stateOn.remove(queue.shown().node().orElseThrow());
        scenario.run(30);
        assertEquals(StateCode.WRONG_ANSWER, queue.shown().code());
        assertEquals(List.of(), scenario.events(EventType.SERVICE));

        queue.stateOn.keySet().retainAll(Set.of("n1"));
        scenario.run(30);
        assertEquals(Optional.of("7 orders wait (on n1)"), queue.shown().problem());

        queue.stateOn.clear();
        scenario.await(0, 20, () -> queue.shown().code() == StateCode.RUNNING);
    }

    @Test
    void flappingOfOneInstanceIsDetected() {
        String other = queue.shown().node().orElseThrow().equals("n1") ? "n2" : "n1";

        for (int round = 0; round < 4; round++) {
            queue.stateOn.put(other, Daemon.WRONG);
            scenario.run(20);
            queue.stateOn.clear();
            scenario.run(20);
        }

        assertTrue(queue.stored().flapping());
    }

    @Test
    void instanceInMaintenanceDoesNotHideTheOthers() {
        scenario.n1.setMaintenance(true);
        queue.stateOn.putAll(Map.of("n1", Daemon.WRONG, "n2", SLOW));

        scenario.run(30);

        assertEquals(Optional.of("7 orders wait (on n2)"), queue.shown().problem());
    }

    @Test
    void failureOfAnInstanceInMaintenanceIsIgnored() {
        for (ScenarioNode node : scenario.nodes) {
            node.setMaintenance(true);
            queue.stateOn.put(node.name, Daemon.WRONG);
            scenario.run(30);
            assertEquals(StateCode.RUNNING, queue.shown().code(), node.name);

            queue.stateOn.clear();
            scenario.run(15);
            node.setMaintenance(false);
        }
    }

    @Test
    void nothingIsWrittenWhileNothingChanges() {
        queue.stateOn.put("n2", Daemon.WRONG);
        scenario.run(60);
        int writes = scenario.writes;

        scenario.run(200);

        assertEquals(writes, scenario.writes);
    }

    @Test
    void serviceWithHostIsStillProbedByOneNode() {
        Daemon web = new Daemon(scenario, "web", "web.test").on(scenario.n1, scenario.n2, scenario.n3);
        scenario.run(20);
        web.probes = 0;

        scenario.run(100);

        assertEquals(10, web.probes, 1);
    }
}
