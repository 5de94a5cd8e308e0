package io.arewealive.core.failover.jobs;

import static io.arewealive.failover.JobOptions.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.state.Turnover;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobSnapshot;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RejectedException;
import io.arewealive.core.records.StoredTexts;
import io.arewealive.core.remedy.Wording;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import io.arewealive.status.Problem;
import io.arewealive.status.ProblemCode;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators see of a job, and what they can do. */
@Tag("C19")
class JobOperationsTest {
    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);

    private final List<Event> events = new ArrayList<>();
    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;
    private final JobCluster.Instance b = cluster.b;

    @BeforeEach
    void register() {
        a.register(NIGHTLY, DEFAULT);
        cluster.run(500);
    }

    @Test
    void requestedRunsWaitForTheCurrentOneAndLeaveTheScheduleAsItIs() {
        cluster.operate(JobOperation.RUN_NOW);
        cluster.operate(JobOperation.RUN_NOW);
        cluster.operate(JobOperation.RUN_NOW);
        assertEquals(1, cluster.begun.size());
        a.succeed();
        a.succeed();
        cluster.runAt(2);

        assertEquals(List.of("0h#1", "0h#1", "2h#1"), cluster.runs());
    }

    @Test
    void pauseStopsClaimThatIsOnItsWayAndOutlastsRestart() {
        JobSnapshot before = a.snapshot();
        cluster.operate(JobOperation.PAUSE);
        cluster.runAt(2);
        var claim = (JobDecision.ClaimRun)
                a.rules.decide(before, cluster.nanos(), cluster.now()).get(0);
        assertFalse(cluster.apply(JobCommands.of(claim)).isDone());
        a.restart();
        a.register(NIGHTLY, DEFAULT);
        cluster.runAt(30);
        assertEquals(JobState.PAUSED, cluster.job().state());
        cluster.operate(JobOperation.RESUME);
        cluster.run(5_000);

        assertEquals(List.of("26h#1"), cluster.runs());
        assertEquals(List.of(), cluster.alertsAfterHold());
    }

    @Test
    void jobThatNoInstanceHasStopsWarningAndCanBeForgotten() {
        cluster.runAt(2);
        a.fail();
        assertEquals(Severity.WARNING, problem().severity());
        assertEquals("the last run failed on a: disk full", problem().message());
        assertThrows(RejectedException.class, () -> cluster.operate(JobOperation.FORGET));
        a.restart();
        cluster.runAt(100);
        assertEquals(Severity.INFO, problem().severity());
        assertThrows(RejectedException.class, () -> cluster.operate(JobOperation.RUN_NOW));
        cluster.operate(JobOperation.FORGET);

        assertEquals(List.of(), cluster.store.withPrefix("awa/"));
        assertEquals(List.of("failed", "over"), cluster.alertsAfterHold());
    }

    @ParameterizedTest
    @CsvSource({"LOST, WARNING", "LEFT, INFO"})
    void jobWhoseLastInstanceWasLostIsAWarningUntilItIsPaused(Turnover.Kind departure, Severity expected) {
        cluster.runAt(1);
        a.state = NodeState.LEFT;
        Map<String, String> details = Map.of("turnover", departure.name(), "node", a.id.toString());
        events.add(new Event(
                EventStream.CLUSTER, 1, cluster.now(), EventType.TABLE_CHANGE, Severity.INFO, "a", "", details));
        cluster.runAt(100);
        assertEquals(
                List.of(ProblemCode.JOB_UNREGISTERED, expected),
                List.of(problem().code(), problem().severity()));

        cluster.operate(JobOperation.PAUSE);

        assertEquals(List.of(), warnings());
    }

    @Test
    void forgottenJobWithoutAnAlertReportsNoRecovery() {
        cluster.runAt(2);
        a.succeed();
        a.restart();
        cluster.runAt(3);

        cluster.operate(JobOperation.FORGET);

        assertEquals(List.of(), cluster.alertsAfterHold());
    }

    @Test
    void waitingJobIsUnknownAsSoonAsTheQuorumIsLost() {
        assertEquals(JobState.WAITING, cluster.job().state());

        b.isConnected = false;
        assertEquals(JobState.UNKNOWN, cluster.job().state());

        b.isConnected = true;
        assertEquals(JobState.WAITING, cluster.job().state());
    }

    @Test
    void nodeWithoutTheJobReportsOverdueRunOnceAndOnlyWithQuorum() {
        a.state = NodeState.OFFLINE;
        b.isConnected = false;
        cluster.runAt(3);
        assertEquals(JobState.UNKNOWN, cluster.job().state());
        b.isConnected = true;
        cluster.run(10_000);
        assertEquals(List.of("overdue"), cluster.alerts());
        a.state = NodeState.ONLINE;
        cluster.run(5_000);

        assertEquals(List.of("overdue", "over"), cluster.alertsAfterHold());
    }

    @Test
    void runThatHangsOverManyDueTimesIsOneAlert() {
        a.register(Schedule.every(Duration.ofSeconds(1)), DEFAULT);
        cluster.run(9_000);
        assertEquals(JobState.RUNNING, cluster.job().state());
        cluster.run(12_000);

        assertEquals(List.of("hanging"), cluster.alertsAfterHold());
    }

    @Test
    void failureStaysAWarningThroughRunsAndRetriesUntilOneSucceeds() {
        a.register(NIGHTLY, DEFAULT.withRetries(1, Duration.ofMinutes(1)));
        cluster.runAt(2);
        a.fail();
        assertEquals(List.of(), warnings(), "the first retry");
        cluster.runAt(3);
        a.fail();

        cluster.runAt(26);
        assertEquals(JobState.RUNNING, cluster.job().state());
        assertEquals(List.of(ProblemCode.JOB_FAILED), warnings());
        assertTrue(problem().message().contains("failed on"), problem()::message);
        a.fail();
        assertEquals(JobState.RETRYING, cluster.job().state());
        assertEquals(List.of(ProblemCode.JOB_FAILED), warnings());

        cluster.runAt(27);
        a.succeed();
        assertEquals(List.of(), warnings());
    }

    @Test
    void pausedJobIsSilentAlsoWhileItRunsAfterAFailure() {
        cluster.runAt(2);
        a.fail();
        cluster.runAt(26);

        cluster.operate(JobOperation.PAUSE);

        assertEquals(JobState.RUNNING, cluster.job().state());
        assertEquals(List.of(), warnings());
    }

    @Test
    void retryAfterAHangIsNoRecovery() {
        a.register(NIGHTLY, DEFAULT.withTimeLimit(Duration.ofSeconds(2)).withRetries(1, Duration.ofMinutes(1)));
        cluster.runAt(2);
        cluster.run(30_000);
        a.fail();
        cluster.run(30_000);
        assertEquals(List.of("hanging"), cluster.alerts());

        cluster.runAt(3);
        a.succeed();
        cluster.run(30_000);
        assertEquals(List.of("hanging", "over"), cluster.alertsAfterHold());
    }

    @Test
    void frequentFailuresAreOneAlertAndDoNotDisplaceTheLastSuccess() {
        a.register(Schedule.every(Duration.ofSeconds(1)), DEFAULT);
        cluster.run(700);
        a.succeed();
        for (int run = 0; run < 15; run++) {
            cluster.run(500);
            a.fail();
        }

        assertEquals(List.of("failed"), cluster.alerts());
        assertEquals(10, cluster.shown().runs().size());
        assertEquals(Optional.of(Instant.ofEpochMilli(1_200)), cluster.job().lastSuccess());
    }

    @ParameterizedTest
    @EnumSource
    void outcomeIsUnknownIfNodeOfRunIsUnavailable(NodeState state) {
        cluster.runAt(2);
        a.state = state;

        boolean isAvailable = state == NodeState.ONLINE || state == NodeState.SUSPECT;
        assertEquals(
                isAvailable ? RunState.RUNNING : RunState.UNKNOWN,
                cluster.shown().lastRuns().get(0).outcome());
    }

    @Test
    void formatsAreThoseOfReleasedVersions() {
        StoredTexts.assertUnchanged("scheduled-run", JobRecords.RUNS);
        StoredTexts.assertUnchanged("job", JobRecords.JOBS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"awa/job/report", "awa/schedule/report", "awa/schedule-lease/report"})
    void unreadableRecordIsOneProblemThatNamesItsKey(String key) {
        cluster.apply(new Command.Write(new KvWrite.Set(key, KvValue.of("{"), 0)))
                .orElseThrow();

        assertEquals(
                List.of(true),
                problems().stream()
                        .filter(each -> each.code() == ProblemCode.RECORD_UNREADABLE)
                        .map(each -> each.message().contains(key))
                        .toList());
    }

    private Problem problem() {
        return problems().get(0);
    }

    private List<ProblemCode> warnings() {
        return problems().stream()
                .filter(each -> each.severity() != Severity.INFO)
                .map(Problem::code)
                .toList();
    }

    private List<Problem> problems() {
        return JobProblems.of(
                cluster.shown(), RecordSnapshot.of(cluster.store), new LostJobs(() -> events), Wording.COMMANDS);
    }
}
