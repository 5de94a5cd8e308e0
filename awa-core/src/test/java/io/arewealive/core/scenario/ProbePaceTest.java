package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.CheckRepair;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.Observation.JustifiedRepair;
import io.arewealive.core.fleet.service.Observation.Presence;
import io.arewealive.event.EventType;
import io.arewealive.heartbeat.StateCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a target is probed before its interval is over, and which earlier results still count. */
@Tag("H5")
class ProbePaceTest {
    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon web = new Daemon(cluster, "web", cluster.n2.host);

    private void awaitProbe(Daemon daemon) {
        int before = daemon.probes;
        cluster.await(0, 130, () -> daemon.probes > before);
    }

    private ScenarioNode reporter() {
        return web.shown().node().orElseThrow().equals("n1") ? cluster.n1 : cluster.n3;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void confirmedFailureThatMayNotBeRepairedIsProbedAtItsInterval(boolean restarts) {
        (restarts ? web.withRestarts() : web).on(cluster.n2);
        cluster.n2.setMaintenance(true);
        web.state = WRONG;
        cluster.run(30);
        web.probes = 0;
        cluster.run(50);
        assertEquals(5, web.probes);
    }

    @Test
    void firstFailureAfterAMaintenanceIsConfirmedWithinSeconds() {
        web.withRestarts().every(60).on(cluster.n2);
        cluster.run(5);
        cluster.n2.setMaintenance(true);
        web.state = WRONG;
        cluster.run(70);
        cluster.n2.setMaintenance(false);
        awaitProbe(web);
        cluster.await(1, 4, web::isUp);
    }

    @Test
    void failureFromBeforeARequestIsNoEvidenceAfterIt() {
        web.withRestarts().on(cluster.n2);
        cluster.run(15);
        web.failNextProbes(4);
        awaitProbe(web);
        awaitProbe(web);
        operator.maintain(web, 0);
        cluster.run(20);
        assertEquals(List.of(), cluster.events(EventType.ACTION));
    }

    @Test
    void resultOfAnActionIsStoredAtOnceAndIsNoFlapping() {
        web.every(120).on(cluster.n2);
        cluster.run(5);
        for (int round = 0; round < 6; round++) {
            operator.services().act(ActionType.STOP, operator.select("web"), ActionOptions.DEFAULT);
            cluster.await(1, 2, () -> !web.stored().responds());
            operator.act(ActionType.START, "web");
            assertTrue(web.stored().responds());
        }
        assertFalse(web.stored().flapping());
    }

    @Test
    void secondNodeConfirmsAMissingConnectionAtOnce() {
        web.every(120).on(cluster.n1, cluster.n3);
        cluster.run(5);
        web.state = DOWN;
        awaitProbe(web);
        cluster.await(1, 5, () -> !web.stored().responds());
    }

    @Test
    void nodeThatGetsAServiceBackForgetsWhatItFoundLastTime() {
        web.on(cluster.n1, cluster.n3);
        cluster.run(15);
        ScenarioNode first = reporter();
        first.kill();
        web.state = WRONG;
        cluster.run(20);
        first.start();
        cluster.run(20);
        web.state = UP;
        cluster.run(20);

        web.failNextProbes(2);
        first.kill();
        cluster.run(20);
        assertEquals(
                List.of("critical web: wrong answer: status 500", "info web: running"),
                cluster.events(EventType.SERVICE));
    }

    @Test
    void checkDoesNotWaitForTheIntervalOfItsDependency() {
        Daemon mount =
                new Daemon(cluster, "mount", cluster.n2.host).every(600).asCheckOn(cluster.n2, "", Optional.empty());
        web.asCheckOn(cluster.n2, "mount", Optional.empty());
        cluster.run(15);
        assertEquals(1, mount.probes);
        web.state = WRONG;
        cluster.await(2, 16, web::isUp);
    }

    @Test
    void repairThatFailsIsRepeatedOnceForEachInterval() {
        web.every(60).asCheckOn(cluster.n2, "", Optional.empty());
        web.actionOutcome = CheckRepair.Outcome.FAILED;
        web.state = WRONG;
        cluster.await(1, 70, () -> !cluster.takeCommands().isEmpty());
        cluster.await(30, 70, () -> !cluster.takeCommands().isEmpty());
        cluster.await(55, 70, () -> !cluster.takeCommands().isEmpty());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void singleRepairOfAMissingProgramIsIndependentOfOtherRepairs(boolean isMissingFirst) {
        var missing = Observation.of(StateCode.WRONG_ANSWER, "not found", Presence.UNKNOWN, JustifiedRepair.ONE_ACTION);
        web.asCheckOn(cluster.n2, "", Optional.empty());
        web.state = isMissingFirst ? missing : WRONG;
        web.started = isMissingFirst ? WRONG : missing;
        cluster.await(7, 40, () -> cluster.commands.size() == 2);
    }

    @Test
    void silenceOfACheckConfirmsNoSingleFailure() {
        web.with(it -> it.commands.clear()).asCheckOn(cluster.n2, "", Optional.empty());
        cluster.run(15);
        web.failNextProbes(2);
        operator.checks().silence("web", "all", Duration.ofSeconds(1));
        cluster.run(30);
        assertEquals(
                List.of(),
                cluster.events(EventType.CHECK).stream()
                        .filter(each -> each.contains("500"))
                        .toList());
    }

    @Test
    void serviceThatNoNodeMayRestartSaysSo() {
        Daemon far = new Daemon(cluster, "db", "far.test")
                .withRestarts()
                .with(it -> it.local.clear())
                .on(cluster.n2);
        cluster.run(15);
        far.state = WRONG;
        cluster.run(15);
        assertEquals(
                Optional.of("status 500; not restarted: it is not on the host of n2"),
                far.stored().problem());
    }

    @Test
    void reasonAgainstARepairEndsWithItsCause() {
        web.withRestarts().on(cluster.n2);
        cluster.run(15);
        cluster.n2.setMaintenance(true);
        web.state = WRONG;
        web.started = WRONG;
        cluster.run(20);
        cluster.n2.setMaintenance(false);
        cluster.run(30);
        assertEquals(Optional.of("status 500"), web.stored().problem());
    }
}
