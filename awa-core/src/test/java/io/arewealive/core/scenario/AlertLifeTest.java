package io.arewealive.core.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.AlertRecords;
import io.arewealive.core.alerts.rules.Notice;
import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.problems.Mutes;
import io.arewealive.event.EventType;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When alerts are raised and cleared. */
class AlertLifeTest {

    private static final String NO_QUORUM = "critical no-quorum cluster";

    private final Scenario cluster = new Scenario();
    private final Inbox inbox = cluster.inbox;

    @BeforeEach
    void warmUp() {
        cluster.run(40);
    }

    static Problem warning(ProblemCode code, String subject) {
        return new Problem(code, Severity.WARNING, subject, "it fails", "repair it");
    }

    private static Problem critical(ProblemCode code, String subject) {
        return new Problem(code, Severity.CRITICAL, subject, "it fails", "repair it");
    }

    private void assertNext(int earliest, int latest, String messages) {
        cluster.await(earliest, latest, inbox::hasMessages);
        assertEquals(messages, inbox.take());
    }

    private void assertQuietFor(int seconds) {
        cluster.run(seconds);
        assertEquals("", inbox.take());
    }

    @ParameterizedTest
    @CsvSource({
        "JOB_FAILED, 0",
        "SEVERAL_MASTERS, 5",
        "LEADERSHIP_VACANT, 120",
        "NODE_OFFLINE, 125",
        "INSECURE, 900",
        "LOCK_ORPHANED, 900"
    })
    void alertFollowsTheHoldOfItsCodeAndEndsFiveSecondsAfterTheProblem(ProblemCode code, int hold) {
        cluster.problems.add(warning(code, "it"));
        assertEquals(code == ProblemCode.LOCK_ORPHANED, cluster.alarms().isEmpty());
        assertNext(hold + 1, hold + 2, "warning " + code.word() + " it");
        assertEquals(1, cluster.alarms().size());

        cluster.problems.clear();
        assertNext(6, 7, "ended it");
    }

    @Test
    void interruptionsRestartBothTheHoldAndTheWaitForTheEnd() {
        for (String expected : List.of("warning several-masters it", "")) {
            for (int round = 0; round < 3; round++) {
                cluster.problems.add(warning(ProblemCode.SEVERAL_MASTERS, "it"));
                assertQuietFor(4);
                cluster.problems.clear();
                assertQuietFor(4);
            }
            cluster.problems.add(warning(ProblemCode.SEVERAL_MASTERS, "it"));
            cluster.run(10);
            assertEquals(expected, inbox.take());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "INSTANCE_LOST, NODE_OFFLINE, it",
        "INSTANCE_LOST, NODE_SUSPECT, it",
        "INSTANCE_LOST, NODE_LEFT, it",
        "INSTANCE_LOST, NODE_NEVER_HEARD, it",
        "JOB_FAILED, JOB_LOST, it",
        "JOB_FAILED, JOB_OVERDUE, it",
        "JOB_FAILED, JOB_HANGING, it",
        "PACKAGE_FAILED, PACKAGE_NODE_LOST, it",
        "PACKAGE_BLOCKED, PACKAGE_NOT_RUNNING, it",
        "SERVICE_RESTARTED, SERVICE_DOWN, it",
        "POOL_EXHAUSTED, DATABASE_BEHIND, other",
        "DATABASE_UNAVAILABLE, TIE_BREAKER_UNAVAILABLE, other",
        "KEYS_EXPIRING, KEYS_EXPIRING, other",
        "CONNECTION_LIMIT, CONNECTION_LIMIT, other",
        "NODE_FAILED, STATUS_OUTDATED, other"
    })
    void failureThatChangesItsCodeStaysOneAlert(ProblemCode first, ProblemCode second, String secondSubject) {
        cluster.problems.add(warning(first, "it"));
        assertNext(1, 9, "warning " + first.word() + " it");
        cluster.problems.set(0, warning(second, secondSubject));
        assertQuietFor(20);
    }

    @ParameterizedTest
    @CsvSource({"JOB_PAUSED, paused", "JOB_UNREGISTERED, removed", "JOB_FAILED, ended", "JOB_LOST, muted"})
    void remainingInformationGivesTheReason(ProblemCode code, String reason) {
        cluster.problems.add(warning(ProblemCode.JOB_FAILED, "it"));
        assertNext(1, 2, "warning job-failed it");
        cluster.problems.set(0, Mutes.asInformation(warning(code, "it")));
        assertNext(6, 7, reason + " it");
    }

    @Test
    void warningEscalatesAfterAHoldOfItsOwnAndNeverReturns() {
        cluster.problems.add(warning(ProblemCode.PACKAGE_FAILED, "it"));
        assertNext(6, 7, "warning package-failed it");
        cluster.problems.add(critical(ProblemCode.PACKAGE_BLOCKED, "it"));
        assertNext(6, 7, "escalated it, critical package-blocked it");
        cluster.problems.set(1, Mutes.asInformation(cluster.problems.get(1)));
        assertQuietFor(20);
    }

    @ParameterizedTest
    @CsvSource({
        "SERVICE_DOWN, MORE_PROBLEMS, true",
        "MACHINE_DOWN, MORE_PROBLEMS, true",
        "CHECK_FAILED, MORE_PROBLEMS, true",
        "JOB_FAILED, MORE_PROBLEMS, false",
        "JOB_FAILED, STATUS_INCOMPLETE, true"
    })
    void statusThatMayLackAProblemDoesNotClearIt(ProblemCode code, ProblemCode gap, boolean staysOpen) {
        cluster.problems.add(warning(code, "it"));
        cluster.await(1, 130, inbox::hasMessages);
        cluster.problems.set(0, warning(gap, "others"));
        cluster.run(20);
        assertEquals(staysOpen, !inbox.take().contains("ended it"));
    }

    @Test
    void warningThatBecomesCriticalDuringItsHoldDoesNotBeginAgain() {
        cluster.problems.add(warning(ProblemCode.LEADERSHIP_VACANT, "it"));
        assertQuietFor(100);
        cluster.problems.set(0, critical(ProblemCode.LEADERSHIP_VACANT, "it"));
        assertNext(21, 22, "critical leadership-vacant it");
    }

    @Test
    void openAlertEscalatesWithoutAnEventOfItsSubject() {
        cluster.problems.add(warning(ProblemCode.SERVICE_RESTARTED, "it"));
        assertNext(6, 7, "warning service-restarted it");
        cluster.problems.add(critical(ProblemCode.SERVICE_DOWN, "it"));
        assertNext(6, 7, "escalated it, critical service-down it");
    }

    @Test
    void alertHasTheCodeOfTheCause() {
        cluster.problems.add(warning(ProblemCode.DATABASE_UNAVAILABLE, "database"));
        cluster.problems.add(warning(ProblemCode.POOL_EXHAUSTED, "pool"));
        assertNext(6, 8, "warning pool-exhausted pool");
    }

    @Test
    void hookThatWasNotStoppedDuringACutIsReportedAfterIt() {
        cluster.n3.receivers.clear();
        cluster.n3.become(NodeState.OFFLINE);
        cluster.n3.problems.add(critical(ProblemCode.HOOK_NOT_STOPPED, "it"));
        assertQuietFor(3);
        cluster.n3.problems.clear();
        assertQuietFor(10);
        cluster.n3.become(NodeState.ONLINE);
        assertNext(1, 3, "critical hook-not-stopped it");
    }

    @Test
    void openAlertDoesNotEndTheQuietTimeOfAnotherProblem() {
        cluster.problems.add(warning(ProblemCode.JOB_FAILED, "it"));
        cluster.problems.add(warning(ProblemCode.LOCK_ORPHANED, "other"));
        cluster.run(10);
        assertEquals(List.of("warning job-failed it"), cluster.alarms());
    }

    @Test
    void nodeShowsTheEndOfItsOwnProblemAtOnce() {
        cluster.n1.problems.add(warning(ProblemCode.BACKUP_FAILED, "backup"));
        assertNext(6, 8, "warning backup-failed backup");
        cluster.n1.problems.clear();
        assertEquals(List.of(), cluster.alarms());
    }

    @Test
    void onlyANodeThatLeavesWritesInPlaceOfTheLeader() {
        cluster.n1.isSynced = false;
        cluster.n3.problems.add(critical(ProblemCode.HOOK_NOT_STOPPED, "it"));
        cluster.run(10);
        assertEquals(List.of(), cluster.events);
    }

    @Test
    void commonLossOfTheQuorumDoesNotSilenceALaterAlertOfOneNode() {
        cluster.lacksQuorum = true;
        assertNext(6, 7, NO_QUORUM);
        cluster.lacksQuorum = false;
        assertNext(6, 7, "ended cluster");
        cluster.n2.problems.add(critical(ProblemCode.ALERTS_NOT_RECORDED, "alerts"));
        assertNext(6, 7, "critical alerts-not-recorded alerts");
    }

    @Test
    void excludedInstanceLeavesTheAlertToTheCluster() {
        cluster.nodes.forEach(node -> node.isReportedByCluster = true);
        cluster.lacksQuorum = true;
        cluster.run(200);

        cluster.nodes.forEach(node -> node.isReportedByCluster = false);

        assertNext(1, 7, NO_QUORUM);
    }

    @Test
    void newLeaderContinuesTheHold() {
        cluster.problems.add(warning(ProblemCode.LEADERSHIP_VACANT, "it"));
        cluster.run(100);
        cluster.n1.kill();
        assertNext(21, 22, "warning leadership-vacant it");
    }

    @Test
    void onlyTheViewOfTheLeaderCountsForAProblemOfTheCluster() {
        cluster.n2.problems.add(warning(ProblemCode.JOB_FAILED, "it"));
        assertQuietFor(30);
        cluster.n2.alerts().evaluateBeforeLeaving();
        assertQuietFor(5);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void leaderThatIsBehindOrBlockedClearsNothing(boolean isBehind) {
        cluster.problems.add(warning(ProblemCode.JOB_FAILED, "it"));
        assertNext(1, 2, "warning job-failed it");
        cluster.problems.clear();
        cluster.run(3);
        cluster.n1.isSynced = !isBehind;
        if (!isBehind) {
            cluster.n1.problems.add(critical(ProblemCode.STATUS_OUTDATED, "n1"));
        }
        cluster.run(30);
        cluster.n1.isSynced = true;
        cluster.n1.problems.clear();
        cluster.await(6, 7, () -> cluster.events.size() == 2);
    }

    @Test
    void problemOfOneNodeStaysOpenWhileThatIsAwayAndEndsWithItsRow() {
        cluster.n3.problems.add(warning(ProblemCode.BACKUP_FAILED, "backup"));
        assertNext(6, 8, "warning backup-failed backup");
        assertEquals(List.of("warning backup on n3: it fails"), cluster.events(EventType.DEGRADED));
        cluster.n3.kill();
        assertQuietFor(60);

        cluster.n3.delete();
        assertNext(6, 7, "ended backup");
        assertEquals(2, cluster.keys("awa/alerts/nodes/").size());
    }

    @Test
    void restartedNodeGivesItsProblemTimeToRecur() {
        cluster.n3.problems.add(warning(ProblemCode.BACKUP_FAILED, "backup"));
        assertNext(6, 8, "warning backup-failed backup");
        cluster.n3.problems.clear();
        cluster.n3.start();
        assertNext(36, 39, "ended backup");
    }

    @ParameterizedTest
    @CsvSource({"BACKUP_FAILED, muted it", "PACKAGE_UNUSABLE, muted it", "HOOK_NOT_STOPPED, ''"})
    void maintenanceMutesTheReportsOfAnAbsentNodeUnlessTheyConcernSafety(ProblemCode code, String expected) {
        cluster.n2.setMaintenance(true);
        cluster.n3.problems.add(warning(code, "it"));
        assertNext(1, 125, "warning " + code.word() + " it");
        cluster.n3.kill();
        cluster.n3.setMaintenance(true);
        cluster.run(20);
        assertEquals(expected, inbox.take());
        assertEquals(expected.isEmpty() ? 1 : 2, cluster.events.size());
    }

    @Test
    void leavingNodeRaisesItsOwnAlertBeforeItsRowIsDeleted() {
        cluster.n1.isSynced = false;
        cluster.n3.problems.add(critical(ProblemCode.HOOK_NOT_STOPPED, "it"));
        cluster.await(1, 3, () -> !cluster.n3.alerts().evaluateBeforeLeaving());
        assertEquals(List.of("critical it on n3: it fails"), cluster.events(EventType.DEGRADED));
    }

    @ParameterizedTest
    @CsvSource({"SEVERAL_MASTERS, 100", "BACKUP_FAILED, 16"})
    void problemsBeyondTheLimitAreOneAlertAndDisplaceNoCriticalOne(ProblemCode code, int limit) {
        IntStream.range(0, limit + 5).forEach(number -> cluster.n1.problems.add(warning(code, "w" + number)));
        cluster.n1.problems.add(critical(code, "worst"));
        cluster.run(30);
        assertEquals(limit + 1, open().size());
        assertEquals(limit + 1, cluster.events.size());
        assertTrue(
                open().containsAll(List.of("critical " + code.word() + " worst", "warning more-problems alerts")),
                open()::toString);

        cluster.n1.problems.add(critical(code, "later"));
        cluster.run(10);
        assertTrue(open().contains("critical more-problems alerts"), open()::toString);
        cluster.n1.problems.clear();
        cluster.run(30);
        assertEquals(List.of(), open());
    }

    private List<String> open() {
        return AlertRecords.log(cluster.records.snapshot()).openReports().stream()
                .map(each -> Inbox.describe(each.problem()))
                .toList();
    }

    @Test
    void nodeWithoutAQuorumSendsOneAlertWithItsCauseAndTheOthersWait() {
        cluster.n3.kill();
        cluster.problems.add(warning(ProblemCode.SEVERAL_MASTERS, "it"));
        cluster.run(2);
        cluster.n2.kill();
        cluster.n1.problems.add(
                new Problem(ProblemCode.DATABASE_UNAVAILABLE, Severity.WARNING, "db", "no database", "start it"));
        cluster.await(16, 17, inbox::hasMessages);
        assertEquals(
                new Problem(
                        ProblemCode.NO_QUORUM,
                        Severity.CRITICAL,
                        "cluster",
                        "on n1: no quorum; no database",
                        "start it"),
                inbox.last().report().problem());
        assertEquals(NO_QUORUM, inbox.take());
        assertQuietFor(60);

        cluster.n1.problems.clear();
        cluster.n2.start();
        assertQuietFor(5);
        cluster.run(3);
        assertEquals("ended cluster, warning several-masters it", inbox.take());
    }

    @Test
    void nodesThatLoseTheQuorumTogetherUseOneId() {
        cluster.n1.become(NodeState.OFFLINE);
        cluster.run(2);
        cluster.nodes.forEach(node -> node.become(NodeState.OFFLINE));
        cluster.run(10);
        assertEquals(3, inbox.notices.size());
        assertEquals(
                1,
                inbox.notices.stream()
                        .map(each -> ((Notice.Transition) each).alert().id())
                        .distinct()
                        .count());
    }

    @Test
    void oneNodeOfAConnectedGroupReportsTheQuorumEvenInItsMaintenance() {
        cluster.n1.setMaintenance(true);
        cluster.lacksQuorum = true;
        cluster.run(60);
        cluster.lacksQuorum = false;
        cluster.run(10);
        assertEquals(NO_QUORUM + ", ended cluster", inbox.take());
        assertEquals(List.of("n1", "n1"), inbox.senders);
    }

    @Test
    void nextNodeOfTheGroupSendsTheEndIfTheFirstIsLost() {
        cluster.lacksQuorum = true;
        assertNext(6, 7, NO_QUORUM);
        cluster.n1.kill();
        cluster.run(3);
        cluster.n1.start();
        cluster.lacksQuorum = false;
        cluster.run(10);
        assertEquals(NO_QUORUM + ", ended cluster", inbox.take());
    }

    @ParameterizedTest
    @EnumSource(
            names = {
                "NOT_JOINED",
                "NOT_ADMITTED",
                "RECOVERED_TWICE",
                "LOG_CONFLICT",
                "LOG_NOT_WRITABLE",
                "FORMATION_WAITS",
                "FOREIGN_CLUSTER",
                "SELF_FENCED",
                "TABLE_KEY_MISSING",
                "TABLE_DUPLICATES",
                "POOL_EXHAUSTED",
                "TIE_BREAKER_UNAVAILABLE",
                "TIE_BREAKER_OUTDATED",
                "OTHER_NODE_DECIDES",
                "DATA_OUTDATED"
            })
    void mutedCauseIsNamedAndDoesNotMuteTheLossOfTheQuorum(ProblemCode cause) {
        cluster.lacksQuorum = true;
        cluster.problems.add(Mutes.asInformation(warning(cause, "it")));
        cluster.await(6, 7, inbox::hasMessages);
        assertEquals(
                "on n1: no quorum; " + (cause == ProblemCode.LOG_NOT_WRITABLE ? "no quorum without it: " : "")
                        + "it fails",
                inbox.last().report().problem().message());
    }

    @Test
    void nodeThatStartsAloneWaitsTwoMinutesForTheOthers() {
        cluster.nodes.forEach(ScenarioNode::kill);
        cluster.n3.start();
        assertNext(120, 122, NO_QUORUM);
    }

    @ParameterizedTest
    @CsvSource({"n3, false", "cluster, false", "n1, true"})
    void nodeThatIsCutOffDuringItsMaintenanceIsSilent(String inMaintenance, boolean alerts) {
        cluster.problems.add(Mutes.asInformation(warning(ProblemCode.MAINTENANCE, inMaintenance)));
        cluster.nodes.forEach(node -> node.setMaintenance(node.name.equals(inMaintenance)));
        cluster.n3.become(NodeState.OFFLINE);
        cluster.run(20);
        assertEquals(alerts ? NO_QUORUM : "", inbox.take());
    }

    @Test
    void fullStoreIsReportedDirectly() {
        cluster.isStoreFull = true;
        cluster.problems.add(warning(ProblemCode.JOB_FAILED, "it"));
        assertNext(6, 8, "warning alerts-not-recorded alerts");
        cluster.isStoreFull = false;
        assertNext(1, 2, "warning job-failed it");
        assertNext(12, 17, "ended alerts");
    }

    @ParameterizedTest
    @CsvSource({
        "CRITICAL, 0, false, 6",
        "CRITICAL, 60, false, 6",
        "CRITICAL, 5, true, 6",
        "CRITICAL, 15, true, 126",
        "WARNING, 0, false, 126"
    })
    void eventOfANodeAnnouncesItsAlertIfItIsSevereAndCurrent(
            Severity severity, int age, boolean isFollowed, int seconds) {
        cluster.publish(new ClusterEventDraft(EventType.NODE_STATUS, severity, "n9", "lost", Map.of()));
        cluster.publish(new ClusterEventDraft(
                EventType.NODE_STATUS, Severity.INFO, isFollowed ? "n9" : "n8", "back", Map.of()));
        cluster.run(age);
        cluster.problems.add(critical(ProblemCode.NODE_OFFLINE, "n9"));
        assertNext(seconds, seconds + 1, "critical node-offline n9");
        assertEquals(
                seconds == 6 ? Severity.INFO : Severity.CRITICAL,
                cluster.events.get(2).severity());
    }
}
