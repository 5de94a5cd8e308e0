package io.arewealive.core.failover.jobs;

import static io.arewealive.core.failover.jobs.JobCluster.JOB;
import static io.arewealive.failover.JobOptions.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.Interruption;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retries, reruns and time limits. */
@Tag("C19")
class JobAttemptsTest {
    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;
    private final JobCluster.Instance b = cluster.b;

    private void beginOnA(JobOptions options) {
        a.register(NIGHTLY, options);
        cluster.runAt(2);
    }

    @Test
    void retriesWithGrowingDelayAcrossRestartAndAlertsOnlyAtTheEnd() {
        JobOptions options = DEFAULT.withRetries(2, Duration.ofHours(1));
        beginOnA(options);
        a.fail();
        assertEquals(JobState.RETRYING, cluster.job().state());
        a.restart();
        b.register(NIGHTLY, options);
        cluster.runAt(4);
        b.fail();
        cluster.runAt(6);
        assertEquals(List.of("2h#1", "2h#2"), cluster.runs());
        assertEquals(List.of(), cluster.alerts());
        cluster.run(500);
        b.fail();
        cluster.runAt(25);
        assertEquals(JobState.FAILED, cluster.job().state());
        cluster.runAt(26);
        b.succeed();

        assertEquals(List.of("2h#1", "2h#2", "2h#3", "26h#1"), cluster.runs());
        assertEquals(List.of("failed", "over"), cluster.alertsAfterHold());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void lostRunIsRepeatedOnlyWithItsOptionAndAfterItsLease(boolean reruns) {
        JobOptions options = reruns ? DEFAULT.withRerunIfLost() : DEFAULT.withRetries(3, Duration.ZERO);
        beginOnA(options);
        b.register(NIGHTLY, options);
        a.state = NodeState.OFFLINE;
        cluster.run(2_000);
        assertEquals(List.of("2h#1"), cluster.runs());
        cluster.expireLease();
        cluster.run(500);

        assertEquals(reruns ? List.of("2h#1", "2h#2") : List.of("2h#1"), cluster.runs());
        assertEquals(reruns ? List.of() : List.of("lost"), cluster.alertsAfterHold());
    }

    @Test
    void runThatCrashesEachInstanceIsGivenUp() {
        beginOnA(DEFAULT.withRerunIfLost());
        for (int crash = 0; crash < 15; crash++) {
            a.restart();
            a.register(NIGHTLY, DEFAULT.withRerunIfLost());
            cluster.run(500);
        }

        assertEquals(11, cluster.begun.size());
        assertEquals(List.of("lost"), cluster.alertsAfterHold());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stoppingNodeInterruptsRunAfterItsStopTimeout(boolean reruns) {
        JobOptions options = (reruns ? DEFAULT.withRerunIfLost() : DEFAULT).withStopTimeout(Duration.ofSeconds(5));
        beginOnA(options);
        b.register(NIGHTLY, options);
        a.rules.withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT, cluster.nanos());
        cluster.run(4_990);
        assertEquals(List.of(), a.interruptions);
        cluster.run(20);
        assertEquals(List.of(Interruption.STOPPED), a.interruptions);
        a.succeed();

        assertTrue(a.rules.isDone());
        assertEquals(reruns ? JobState.RUNNING : JobState.FAILED, cluster.job().state());
    }

    @Test
    void runThatWasClaimedJustBeforeTheStopIsHandedOn() {
        beginOnA(DEFAULT);
        b.register(NIGHTLY, DEFAULT);
        a.rules.withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT, cluster.nanos());
        a.rules.declined(JOB, cluster.now());
        cluster.run(500);

        assertEquals(List.of("2h#1", "2h#2"), cluster.runs());
        assertEquals(List.of(), cluster.alertsAfterHold());
    }

    @Test
    void runBeyondItsTimeLimitIsInterruptedAndRetriedOnlyAfterItsEnd() {
        beginOnA(DEFAULT.withTimeLimit(Duration.ofSeconds(2)).withRetries(1, Duration.ZERO));
        cluster.run(2_000);
        assertEquals(List.of(Interruption.TIME_LIMIT), a.interruptions);
        cluster.run(15_000);
        assertEquals(List.of("hanging"), cluster.alerts());
        assertEquals(List.of("2h#1"), cluster.runs());
        a.succeed();

        assertEquals(List.of("2h#1", "2h#2"), cluster.runs());
    }

    @Test
    void fixedDelayCountsFromTheEndOfTheRun() {
        a.register(Schedule.every(Duration.ofSeconds(2)), DEFAULT.withFixedDelay());
        cluster.run(5_300);
        a.succeed();
        cluster.run(2_000);

        assertEquals(
                List.of(2_000L, 7_300L),
                cluster.begun.stream().map(run -> run.due().toEpochMilli()).toList());
    }

    @Test
    void requestReplacesWaitingRetryAndItsFailureIsAnAlert() {
        beginOnA(DEFAULT.withRetries(1, Duration.ofSeconds(3)));
        a.fail();
        cluster.operate(JobOperation.RUN_NOW);
        a.fail();
        cluster.run(3_000);
        a.fail();

        assertEquals(List.of("2h#1", "2h#1", "2h#2"), cluster.runs());
        assertEquals(List.of("failed"), cluster.alertsAfterHold());
    }
}
