package io.arewealive.core.scenario;

import static io.arewealive.core.scenario.Daemon.UP;
import static io.arewealive.core.scenario.Daemon.WRONG;
import static io.arewealive.core.scenario.Operator.UNCHECKED;
import static io.arewealive.core.scenario.Operator.assertRejected;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.fleet.action.ActionOrder;
import io.arewealive.core.fleet.action.ActionRequest;
import io.arewealive.core.fleet.action.ActionType;
import io.arewealive.core.fleet.service.Level;
import io.arewealive.heartbeat.ServiceStatus;
import io.arewealive.heartbeat.StateCode;
import io.arewealive.status.Section;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of services never gets a second master. */
@Tag("H17")
class RolesTest {

    private final Scenario cluster = new Scenario();
    private final Operator operator = new Operator(cluster);
    private final Daemon a =
            new Daemon(cluster, "a", cluster.n1.host).withRole("master", "shop").on(cluster.n1);
    private final Daemon b =
            new Daemon(cluster, "b", cluster.n2.host).withRole("slave", "shop").on(cluster.n2);
    private final Daemon c =
            new Daemon(cluster, "c", cluster.n3.host).withRole("slave", "shop").on(cluster.n3);

    @BeforeEach
    void probeAll() {
        cluster.run(5);
    }

    private List<String> masters() {
        return cluster.status().sections().of(Section.SERVICES).stream()
                .filter(each -> each.role().equals("master"))
                .map(ServiceStatus::name)
                .toList();
    }

    /** These services report no replication state. */
    private void switchTo(String group) {
        operator.switchTo(group, UNCHECKED);
    }

    private void queue(ActionType type, String name) {
        operator.actions().add(List.of(new ActionRequest(new ActionOrder(Level.SERVICES, type, name), false)));
    }

    @Test
    void switchDemotesTheMasterOfItsOwnGroupFirst() {
        new Daemon(cluster, "0", "far.test").withRole("master", "other").on(cluster.n1);
        cluster.run(5);
        assertRejected("0, a are masters", () -> switchTo("all"));
        switchTo("c");

        assertEquals("n1 demote a, n3 promote c", cluster.takeCommands());
        assertEquals(List.of("0", "c"), masters());
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void primaryAndReplicaMeanMasterAndSlave() {
        new Daemon(cluster, "d", "far.test").withRole("primary", "other").on(cluster.n1);
        Daemon e = new Daemon(cluster, "e", "far.test")
                .withRole("replica", "other")
                .on(cluster.n1);
        Daemon f = new Daemon(cluster, "f", "far.test")
                .withRole("arbiter", "other")
                .on(cluster.n1);
        cluster.run(5);

        assertEquals(List.of("a", "d"), masters());
        assertEquals("slave", e.shown().role());
        assertEquals("arbiter", f.shown().role());
        assertRejected("d is the master", () -> operator.act(ActionType.PROMOTE, "e"));
    }

    @Test
    void switchChoosesOnlyAReplicaThatIsKnownToServe() {
        b.state = WRONG;
        cluster.run(15);
        assertRejected("running slave", () -> switchTo("b"));
        cluster.n3.kill();
        assertRejected("running slave", () -> switchTo("shop"));
        cluster.n3.start();
        switchTo("shop");
        assertEquals(List.of("c"), masters());
    }

    @Test
    void rollingRestartTakesTheMasterLastAndKeepsItDemoted() {
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(20);
        assertEquals(
                "n2 stop b, n2 start b, n3 stop c, n3 start c, n1 demote a, n2 promote b, n1 stop a, n1 start a, n1 demote a",
                cluster.takeCommands());
        assertEquals("slave", a.environment.get("AWA_ROLE"));
    }

    @Test
    void rollingRestartPromotesNoReplicaOfAnotherGroup() {
        new Daemon(cluster, "0", "far.test").withRole("slave", "other").on(cluster.n1);
        cluster.run(5);
        operator.services().rollingRestart(operator.select("all"), UNCHECKED);
        cluster.run(20);
        assertEquals(List.of("b"), masters());
    }

    @Test
    void rollingRestartLeavesOutWhatWasStoppedOnRequest() {
        operator.act(ActionType.STOP, "b");

        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(20);
        assertFalse(b.isUp());
        assertEquals(List.of("c"), masters());

        operator.services().rollingRestart(operator.select("b"), UNCHECKED);
        cluster.await(1, 5, b::isUp);
    }

    @ParameterizedTest
    @CsvSource({"true, false, c", "false, false, c", "true, true, b", "false, true, b"})
    void replicaInMaintenanceIsTheLastChoiceForAMaster(boolean isRolling, boolean areBoth, String master) {
        operator.maintain(b, 600);
        cluster.n3.setMaintenance(areBoth);
        if (isRolling) {
            operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        } else {
            switchTo("shop");
        }
        cluster.run(20);
        assertEquals(List.of(master), masters());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void rollingRestartLeavesTheOnlyServingMemberOfAGroupAlone(boolean areStopped) {
        if (areStopped) {
            operator.act(ActionType.STOP, "b");
            operator.act(ActionType.STOP, "c");
        } else {
            b.state = WRONG;
            c.state = WRONG;
        }
        cluster.run(15);
        cluster.takeCommands();
        assertRejected(
                "none of b, c is running",
                () -> operator.services().rollingRestart(operator.select("shop"), UNCHECKED));

        operator.services().rollingRestart(operator.select("a"), UNCHECKED);
        cluster.run(20);
        assertEquals("n1 stop a, n1 start a", cluster.takeCommands());
    }

    @Test
    void rollingRestartNeedsNoSuccessorInAGroupWithFixedRoles() {
        b.with(it -> it.commands.remove("promote")).on(cluster.n2);
        c.with(it -> it.commands.remove("promote")).on(cluster.n3);
        cluster.run(5);
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(20);
        assertEquals("n2 stop b, n2 start b, n3 stop c, n3 start c, n1 stop a, n1 start a", cluster.takeCommands());
    }

    @ParameterizedTest
    @CsvSource({"false, c", "true, a"})
    void rollingRestartPromotesNoReplicaThatWasDownBeforeIt(boolean areAll, String master) {
        (areAll ? List.of(a, b, c) : List.of(b)).forEach(each -> each.state = WRONG);
        cluster.run(15);
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(20);
        assertEquals(List.of(master), masters());
        assertEquals("", operator.queue());
        assertTrue(b.isUp());
    }

    @Test
    void rollingRestartEndsAtTheFirstFailure() {
        b.failingCommands.add("start");
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(30);
        assertEquals("n2 stop b, n2 start b", cluster.takeCommands());
        assertRejected("another master change is in progress", () -> switchTo("c"));
        assertRejected(
                "another master change is in progress",
                () -> operator.services().rollingRestart(operator.select("shop"), UNCHECKED));

        operator.actions().cancel(1);
        assertEquals("", operator.queue());
    }

    @Test
    void masterKeepsItsRoleIfItsSuccessorFailsBeforeTheSwitch() {
        c.started = WRONG;
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.run(5);
        b.state = WRONG;
        cluster.run(20);
        c.state = UP;
        cluster.await(15, 18, () -> operator.queue().startsWith("3 demote a failed"));
        assertFalse(cluster.takeCommands().contains("demote"));
    }

    @Test
    void stoppedMasterStillForbidsAPromotion() {
        operator.act(ActionType.STOP, "a");
        assertRejected("a is the master", () -> operator.act(ActionType.PROMOTE, "b"));
        queue(ActionType.PROMOTE, "b");
        cluster.run(5);
        assertEquals("2 promote b failed", operator.queue());
        assertEquals("n1 stop a", cluster.takeCommands());
    }

    @Test
    void onlyOneOfTwoSimultaneousPromotionsRuns() {
        queue(ActionType.DEMOTE, "a");
        queue(ActionType.PROMOTE, "b");
        queue(ActionType.PROMOTE, "c");
        cluster.run(10);
        assertEquals("n1 demote a, n2 promote b", cluster.takeCommands());
        assertEquals("3 promote c failed", operator.queue());
    }

    @Test
    void serviceThatDoesNotServeIsNotPromoted() {
        operator.act(ActionType.DEMOTE, "a");
        assertRejected("there is no master", () -> switchTo("b"));
        b.state = WRONG;
        operator.act(ActionType.PROMOTE, "b");
        assertEquals("n1 demote a", cluster.takeCommands());
        assertEquals(List.of(), masters());
    }

    @Test
    void failedPromotionForbidsAnotherUntilItIsCancelled() {
        b.failingCommands.add("promote");
        switchTo("b");
        assertRejected("b may be the master", () -> operator.act(ActionType.PROMOTE, "c"));
        operator.actions().retry(2);
        assertRejected("b may be the master", () -> operator.act(ActionType.PROMOTE, "c"));

        operator.actions().cancel(2);
        operator.act(ActionType.PROMOTE, "c");
        assertEquals(List.of("c"), masters());
    }

    @ParameterizedTest
    @CsvSource({"true, b", "false, a"})
    void operatorDecidesAboutTheRoleOfALostMaster(boolean forgets, String master) {
        cluster.n1.kill();
        switchTo("b");
        assertEquals("1 demote a failed, 2 promote b waiting", operator.queue());

        assertEquals(
                1, (forgets ? operator.actions().forget(1) : operator.actions().cancel(1)).id());
        cluster.run(5);
        assertEquals(List.of(master), masters());
        assertEquals("", operator.queue());
    }

    @Test
    void forgettingAWaitingDemotionOrAnotherActionChangesNoRole() {
        queue(ActionType.DEMOTE, "a");
        operator.actions().forget(1);
        a.failingCommands.add("stop");
        operator.act(ActionType.STOP, "a");
        operator.actions().forget(2);
        assertEquals(List.of("a"), masters());
    }

    @Test
    void startOfAFormerMasterFailsUntilItIsDemotedAgain() {
        switchTo("b");
        operator.act(ActionType.STOP, "a");
        a.failingCommands.add("demote");
        operator.act(ActionType.START, "a");
        assertEquals("4 start a failed", operator.queue());
        cluster.takeCommands();

        a.failingCommands.clear();
        operator.act(ActionType.START, "a");
        assertEquals("n1 demote a", cluster.takeCommands());
        assertEquals("", operator.queue());
    }

    @Test
    void serviceWithTheRoleOfItsSettingsIsRestartedWithoutADemotion() {
        switchTo("b");
        switchTo("a");
        cluster.takeCommands();
        operator.act(ActionType.RESTART, "a");
        operator.act(ActionType.RESTART, "b");
        assertEquals("n1 stop a, n1 start a, n2 stop b, n2 start b", cluster.takeCommands());
    }

    @ParameterizedTest
    @ValueSource(strings = {"a", "b"})
    void masterOutlastsItsNodeUntilItIsDeleted(String master) {
        if (master.equals("b")) {
            switchTo("b");
        }
        assertRejected("no service", () -> operator.services().delete(master));
        (master.equals("a") ? cluster.n1 : cluster.n2).delete();
        cluster.run(10);
        assertRejected(master + " is the master", () -> operator.act(ActionType.PROMOTE, "c"));

        operator.services().delete(master);
        operator.act(ActionType.PROMOTE, "c");
        assertEquals(List.of("c"), masters());
        assertEquals(0, cluster.registry().desiredRevision("service/" + master));
    }

    @Test
    void demotionOutlastsTheReplacementOfItsNode() {
        switchTo("b");
        cluster.n1.delete();
        cluster.run(10);
        a.on(cluster.n3);
        cluster.run(10);
        assertEquals("slave", a.shown().role());
    }

    @Test
    void secondMasterInTheSettingsIsCriticalUntilTheFirstIsGone() {
        new Daemon(cluster, "d", "far.test").withRole("master", "shop").on(cluster.n2);
        cluster.run(15);
        assertEquals("critical several-masters services", cluster.inbox.take());
        assertRejected("a, d are masters", () -> switchTo("b"));

        cluster.n1.delete();
        cluster.run(10);
        assertEquals(List.of("d"), masters());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void otherKindInTheSameClusterIsAGroupOfItsOwn(boolean isRolling) {
        new Daemon(cluster, "0", "far.test")
                .withRole("master", "shop")
                .ofKind("cache")
                .on(cluster.n1);
        new Daemon(cluster, "1", "far.test")
                .withRole("slave", "shop")
                .ofKind("cache")
                .on(cluster.n1);
        cluster.run(5);
        assertEquals(List.of(), cluster.alarms());
        if (isRolling) {
            operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        } else {
            operator.services().switchMaster(operator.select("b"), UNCHECKED);
            switchTo("1");
        }
        cluster.run(20);
        assertEquals(List.of("1", "b"), masters());
    }

    @Test
    void replicaWithoutTheCommandIsNotChosen() {
        b.with(it -> it.commands.remove("promote")).on(cluster.n2);
        cluster.run(5);
        switchTo("shop");
        assertEquals(List.of("c"), masters());
    }

    @Test
    void failedPromotionForbidsASwitchButNotItsOwnRepetition() {
        operator.act(ActionType.DEMOTE, "a");
        b.failingCommands.add("promote");
        operator.act(ActionType.PROMOTE, "b");
        assertRejected("another master change is in progress", () -> switchTo("c"));
        b.failingCommands.clear();
        operator.act(ActionType.PROMOTE, "b");
        assertEquals(List.of("b"), masters());
    }

    @Test
    void promotionWaitsUntilTheGroupOfItsServiceIsKnown() {
        new Daemon(cluster, "d", "far.test").withRole("slave", "shop").on(cluster.n2).state = WRONG;
        queue(ActionType.PROMOTE, "d");
        cluster.run(1);
        assertEquals("1 promote d waiting", operator.queue());
    }

    @ParameterizedTest
    @CsvSource({"shop, false", "other, true"})
    void refusedChangeOfARoleForbidsRestartsInItsGroup(String group, boolean isRestarted) {
        Daemon d = new Daemon(cluster, "d", cluster.n3.host)
                .withRole("slave", group)
                .withRestarts()
                .on(cluster.n3);
        cluster.run(5);
        cluster.n1.kill();
        operator.act(ActionType.DEMOTE, "a");
        d.state = WRONG;
        cluster.run(20);
        assertEquals(isRestarted, d.isUp());
    }

    @ParameterizedTest
    @CsvSource({"start, start, false", "demote, start, true", "promote, start, true", "start, promote, true"})
    void masterOfADeletedNodeIsKeptOnlyIfItsGroupCanChangeRoles(String ofMaster, String ofReplica, boolean isKept) {
        new Daemon(cluster, "d", "far.test")
                .withRole("master", "other")
                .with(it -> it.commands.retainAll(Set.of(ofMaster)))
                .on(cluster.n3);
        new Daemon(cluster, "e", "far.test")
                .withRole("slave", "other")
                .with(it -> it.commands.retainAll(Set.of(ofReplica)))
                .on(cluster.n3);
        cluster.run(15);
        cluster.n3.delete();
        cluster.run(5);
        assertEquals(isKept, masters().contains("d"));
    }

    @Test
    void promotedMasterOutlastsItsNodeEvenBesideANewOne() {
        switchTo("b");
        cluster.n2.delete();
        new Daemon(cluster, "d", "far.test").withRole("master", "shop").on(cluster.n3);
        cluster.run(10);
        assertEquals(List.of("b", "d"), masters());
    }

    @Test
    void actionsThatChangeNoRoleDoNotDelayASwitch() {
        c.started = WRONG;
        operator.act(ActionType.RESTART, "c");
        switchTo("b");
        assertEquals(List.of("b"), masters());
    }

    @Test
    void failedDemotionOfAReplicaForbidsNoSwitch() {
        c.failingCommands.add("demote");
        operator.act(ActionType.DEMOTE, "c");
        switchTo("b");
        assertEquals(List.of("b"), masters());
    }

    @Test
    void masterMayBePromotedAgain() {
        operator.act(ActionType.PROMOTE, "a");
        assertEquals("n1 promote a", cluster.takeCommands());
    }

    @Test
    void demotionKeepsARequestedStop() {
        operator.act(ActionType.STOP, "a");
        operator.act(ActionType.DEMOTE, "a");
        assertTrue(cluster.registry().desiredState(a.key()).stopped());
    }

    @Test
    void startOfAFormerMasterThatRunsDoesNothingAlsoBesideAFailedAction() {
        switchTo("b");
        c.failingCommands.add("stop");
        operator.act(ActionType.STOP, "c");
        cluster.takeCommands();
        operator.act(ActionType.START, "a");
        assertEquals("", cluster.takeCommands());
    }

    @Test
    void formerMasterWithoutTheCommandDemoteCanBeRestarted() {
        a.with(it -> it.commands.remove("demote")).on(cluster.n1);
        cluster.run(5);
        switchTo("b");
        operator.actions().forget(1);
        operator.act(ActionType.RESTART, "a");
        assertEquals("", operator.queue());
    }

    @Test
    void demotionWaitsForItsNodeWhileItWaitsForItsTurn() {
        b.started = WRONG;
        operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        cluster.n1.stop();
        cluster.run(5);
        cluster.n1.start();
        b.state = UP;
        cluster.run(20);
        assertEquals(List.of("b"), masters());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void sequenceDoesNotWaitForAFailedActionOfAnotherService(boolean isRolling) {
        new Daemon(cluster, "web", "far.test").on(cluster.n1).failingCommands.add("stop");
        cluster.run(5);
        operator.act(ActionType.STOP, "web");
        if (isRolling) {
            operator.services().rollingRestart(operator.select("shop"), UNCHECKED);
        } else {
            switchTo("b");
        }
        cluster.run(20);
        assertEquals(List.of("b"), masters());
    }

    @Test
    void restartCommandOfAFormerMasterIsAwaitedAndFollowedByItsDemotion() {
        a.with(it -> it.commands.add("restart")).on(cluster.n1);
        switchTo("b");
        operator.maintain(a, 60);
        cluster.takeCommands();
        a.started = WRONG;
        operator.act(ActionType.RESTART, "a");
        assertEquals("n1 restart a", cluster.takeCommands());

        a.state = UP;
        cluster.run(5);
        assertEquals("n1 demote a", cluster.takeCommands());
        assertEquals(List.of("b"), masters());
    }

    @ParameterizedTest
    @CsvSource({"forget, b", "cancel, a", "retry, b"})
    void operatorDecidesAboutADemotionWithAnUnknownOutcome(String decision, String master) {
        a.fatalCommands.add("demote");
        switchTo("b");
        cluster.n1.start();
        cluster.run(10);
        assertEquals("1 demote a unknown, 2 promote b waiting", operator.queue());

        switch (decision) {
            case "forget" -> operator.actions().forget(1);
            case "cancel" -> operator.actions().cancel(1);
            default -> operator.actions().retry(1);
        }
        cluster.run(5);
        assertEquals(List.of(master), masters());
        assertEquals("", operator.queue());
    }

    @Test
    void promotionWithAnUnknownOutcomeForbidsAnotherAndIsReplacedByItsRepetition() {
        operator.act(ActionType.DEMOTE, "a");
        b.fatalCommands.add("promote");
        operator.act(ActionType.PROMOTE, "b");
        assertRejected("b may be the master", () -> operator.act(ActionType.PROMOTE, "c"));

        cluster.n2.start();
        operator.act(ActionType.PROMOTE, "b");
        assertEquals(List.of("b"), masters());
        assertEquals("", operator.queue());
    }

    @Test
    void degradedReplicaCanBecomeTheMaster() {
        b.state = UP.with(StateCode.DEGRADED, Optional.of("its certificate expires soon"));
        cluster.run(15);
        switchTo("b");
        assertEquals(List.of("b"), masters());
    }

    @Test
    void rolesOutlastAStartByHandAndARestartOfAllNodes() {
        switchTo("b");
        operator.act(ActionType.STOP, "a");
        a.state = UP;
        cluster.nodes.forEach(ScenarioNode::start);
        cluster.run(20);
        assertEquals(List.of("b"), masters());
    }

    @Test
    void masterThatDoesNotRespondStillCountsAsOneOfSeveral() {
        a.state = WRONG;
        new Daemon(cluster, "d", "far.test").withRole("master", "shop").on(cluster.n2);
        cluster.run(15);
        assertTrue(cluster.alarms().contains("critical several-masters services"));
    }
}
