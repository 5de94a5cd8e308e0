package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.DOWN;
import static io.arewealive.core.scenario.Daemon.UP;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionEvents;
import io.arewealive.core.fleet.action.ActionOptions;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Observation;
import io.arewealive.core.fleet.service.ReplicationState;
import io.arewealive.core.records.RejectedException;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Services that report their replication state. Each is known only to the node on its host. */
@Tag("H17")
class ReplicationStateTest {

    private static final Observation PRIMARY = UP.with(ReplicationState.PRIMARY);
    private static final Observation REPLICATING = UP.with(ReplicationState.REPLICATING);
    private static final Observation DISCONNECTED = UP.with(ReplicationState.DISCONNECTED);
    private static final String SWITCH = "n1 demote a, n2 promote b";

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon a = new Daemon(cluster, "a", cluster.n1.host).withRole("master", "shop");
    private final Daemon b = new Daemon(cluster, "b", cluster.n2.host).withRole("slave", "shop");

    private void monitor() {
        a.state = PRIMARY;
        b.state = REPLICATING;
        a.port = "7001";
        b.port = "7002";
        a.on(cluster.n1);
        b.on(cluster.n2);
        cluster.run(15);
    }

    private List<String> caveats() {
        return cluster.events.stream()
                .flatMap(event -> Stream.ofNullable(event.details().get(ActionEvents.CAVEAT)))
                .toList();
    }

    private List<String> problems() {
        return cluster.status().problems().stream()
                .map(each -> each.severity().word() + " " + each.code().word())
                .toList();
    }

    @Test
    void rollingRestartWaitsForTheSyncAndRaisesNoAlert() {
        monitor();
        b.started = DISCONNECTED;
        a.started = REPLICATING;
        operator.services().rollingRestart(operator.select("shop"), ActionOptions.DEFAULT);
        cluster.run(20);
        assertEquals("n2 stop b, n2 start b", cluster.takeCommands());

        b.state = REPLICATING;
        cluster.await(0, 4, () -> cluster.commands.contains("n2 promote b"));
        b.state = PRIMARY;
        cluster.run(90);

        assertEquals(List.of(), caveats());
        assertEquals(List.of(), problems());
        assertFalse(cluster.inbox.hasMessages());
    }

    @ParameterizedTest
    @EnumSource(names = {"DISCONNECTED", "PRIMARY"})
    void outdatedStateDoesNotPermitASwitch(ReplicationState real) {
        b.every(3_600);
        monitor();
        b.state = UP.with(real);

        operator.switchTo("b");
        cluster.run(45);

        assertEquals("", cluster.takeCommands());
        assertEquals("1 demote a failed, 2 promote b waiting", operator.queue());
        b.state = REPLICATING;
        operator.actions().retry(1);
        cluster.run(5);
        assertEquals(SWITCH, cluster.takeCommands());
    }

    @Test
    void briefFailureToReadTheStateDoesNotPermitASwitch() {
        monitor();
        b.state = UP.with(ReplicationState.UNKNOWN);

        operator.services().switchMaster(operator.select("b"), ActionOptions.DEFAULT);
        cluster.run(5);
        b.state = DISCONNECTED;
        cluster.run(45);

        assertEquals("", cluster.takeCommands());
    }

    @ParameterizedTest
    @ValueSource(strings = {"not configured", "unreadable"})
    void unknownStateFailsASwitchUnlessTheCheckIsSkipped(String situation) {
        if (situation.equals("unreadable")) {
            b.state = UP.with(ReplicationState.UNKNOWN);
        }
        a.on(cluster.n1);
        b.on(cluster.n2);
        cluster.run(5);

        operator.switchTo("b");

        assertEquals("", cluster.takeCommands());
        assertEquals("1 demote a failed, 2 promote b waiting", operator.queue());
        String problem =
                cluster.status().sections().of(Section.ACTIONS).get(0).problem().orElseThrow();
        assertTrue(problem.contains("services.b.replication") && problem.contains("--skip-replication-check"), problem);

        operator.actions().cancel(1);
        operator.switchTo("b", Operator.UNCHECKED);
        assertEquals(SWITCH, cluster.takeCommands());
    }

    @Test
    void masterKeepsItsRoleIfItsSuccessorDoesNotRun() {
        monitor();
        b.state = DOWN;

        operator.switchTo("b");
        cluster.run(45);

        assertEquals("1 demote a failed, 2 promote b waiting", operator.queue());
        assertEquals("", cluster.takeCommands());
    }

    @ParameterizedTest
    @CsvSource({
        "dead and unknown, a was not running as a primary",
        "dead, a was not running as a primary",
        "demoted, a was not running as a primary",
        "override, the check was skipped on request"
    })
    void switchWithoutACheckSaysSo(String situation, String reason) {
        monitor();
        b.state = DISCONNECTED;
        switch (situation) {
            case "dead and unknown" -> {
                a.state = DOWN;
                b.state = UP.with(ReplicationState.UNKNOWN);
            }
            case "dead" -> a.state = DOWN;
            case "demoted" -> a.state = DISCONNECTED;
            default -> {}
        }

        operator.services()
                .switchMaster(
                        operator.select("b"),
                        new ActionOptions(Optional.empty(), 0, false, false, situation.equals("override")));
        cluster.run(20);

        assertEquals(SWITCH, cluster.takeCommands());
        assertEquals(List.of("replication was not checked: " + reason), caveats());
    }

    @Test
    void switchPrefersAReplicaThatIsConnected() {
        new Daemon(cluster, "0", cluster.n3.host).withRole("slave", "shop").on(cluster.n3).state = DISCONNECTED;
        monitor();

        operator.switchTo("shop");

        assertEquals(SWITCH, cluster.takeCommands());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 60})
    void switchAfterAManualFailoverCreatesNoSecondPrimary(int secondsLater) {
        failOverByHand();
        cluster.run(secondsLater);

        operator.switchTo("b");
        cluster.run(30);

        assertEquals("", cluster.takeCommands());
        assertEquals("1 demote a failed, 2 promote b waiting", operator.queue());
    }

    @Test
    void rollingRestartAfterAManualFailoverNeedsASwitchToTheActualPrimary() {
        failOverByHand();
        cluster.run(60);

        assertThrows(
                RejectedException.class,
                () -> operator.services().rollingRestart(operator.select("shop"), ActionOptions.DEFAULT));
        operator.switchTo("c");

        assertEquals("n1 demote a, n3 promote c", cluster.takeCommands());
    }

    private void failOverByHand() {
        Daemon c = new Daemon(cluster, "c", cluster.n3.host)
                .withRole("slave", "shop")
                .on(cluster.n3);
        c.state = REPLICATING;
        monitor();
        a.state = REPLICATING;
        c.state = PRIMARY;
    }

    @Test
    void remedyOfADeadPrimaryWarnsAboutARestart() {
        monitor();
        a.state = DOWN;
        cluster.run(15);

        assertTrue(cluster.status().problems().get(0).remedy().contains("so switch to a replica"));
    }

    @Test
    void commandsLearnTheOtherService() {
        monitor();

        operator.switchTo("b");
        assertEquals("b n2.test 7002", otherServiceOf(a));
        assertEquals("a n1.test 7001", otherServiceOf(b));
        assertEquals("n1.test:7001", b.environment.get("AWA_GROUP_ADDRESSES"));

        operator.act(ActionType.RESTART, "a");
        assertEquals("b n2.test 7002", otherServiceOf(a));
    }

    private static String otherServiceOf(Daemon daemon) {
        return Stream.of("SERVICE", "HOST", "PORT")
                .map(part -> daemon.environment.get("AWA_OTHER_" + part))
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({"PRIMARY, role-mismatch", "DISCONNECTED, replica-disconnected"})
    void lastingProblemIsOneAlertAndNoAction(ReplicationState real, String code) {
        monitor();
        b.state = UP.with(real);

        cluster.await(35, 60, cluster.inbox::hasMessages);
        assertEquals("warning " + code + " service b", cluster.inbox.take());

        b.state = REPLICATING;
        cluster.run(90);
        assertEquals("ended service b", cluster.inbox.take());
        assertEquals("", cluster.takeCommands());
    }

    @Test
    void rolesThatAnotherProgramChangesAreOnlyInformation() {
        a.commands.clear();
        b.commands.clear();
        monitor();
        a.state = REPLICATING;
        b.state = PRIMARY;

        cluster.run(90);

        assertEquals(List.of("info role-mismatch", "info role-mismatch"), problems());
    }

    @ParameterizedTest
    @ValueSource(strings = {"down", "maintenance", "host lost"})
    void outageOfThePrimaryMutesItsReplicaUntilItCouldReconnect(String outage) {
        monitor();
        b.state = DISCONNECTED;
        switch (outage) {
            case "down" -> a.state = DOWN;
            case "maintenance" -> operator.maintain(a, 90);
            default -> cluster.n1.kill();
        }
        cluster.run(90);
        assertTrue(problems().contains("info replica-disconnected"), problems()::toString);

        a.state = PRIMARY;
        cluster.n1.start();
        cluster.run(15);
        b.state = REPLICATING;
        cluster.run(60);

        assertFalse(cluster.inbox.take().contains("service b"));
    }
}
