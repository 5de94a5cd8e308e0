package io.arewealive.core.failover.jobs;

import static io.arewealive.failover.JobOptions.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobOperation;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Pausing a job, combined with retries, reruns of lost runs, and runs that an operator requests. */
@Tag("C19")
class JobPauseTest {

    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);
    private static final JobOptions RETRYING = DEFAULT.withRetries(3, Duration.ofMinutes(30));

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;
    private final JobCluster.Instance b = cluster.b;

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void retryWaitsUntilTheJobIsResumed(boolean isPausedDuringTheRun) {
        beginOnA(RETRYING);
        if (isPausedDuringTheRun) {
            cluster.operate(JobOperation.PAUSE);
            a.fail();
        } else {
            a.fail();
            cluster.operate(JobOperation.PAUSE);
        }
        cluster.runAt(5);
        assertEquals(List.of("2h#1"), cluster.runs());
        assertEquals(JobState.PAUSED, cluster.job().state());

        cluster.operate(JobOperation.RESUME);

        assertEquals(List.of("2h#1", "2h#2"), cluster.runs());
    }

    @Test
    void pauseDoesNotInterruptTheCurrentRun() {
        beginOnA(DEFAULT);

        cluster.operate(JobOperation.PAUSE);
        cluster.run(30_000);

        assertEquals(List.of(), a.interruptions);
        assertEquals(JobState.RUNNING, cluster.job().state());
    }

    @Test
    void rerunOfALostRunWaitsUntilTheJobIsResumed() {
        JobOptions options = DEFAULT.withRerunIfLost();
        beginOnA(options);
        b.register(NIGHTLY, options);
        cluster.operate(JobOperation.PAUSE);
        a.state = NodeState.OFFLINE;
        cluster.expireLease();
        cluster.runAt(5);
        assertEquals(List.of("2h#1"), cluster.runs());

        cluster.operate(JobOperation.RESUME);

        assertEquals(List.of("2h#1", "2h#2"), cluster.runs());
    }

    @Test
    void requestedRunStartsOnceAndLeavesTheJobPaused() {
        beginOnA(DEFAULT);
        a.succeed();
        cluster.operate(JobOperation.PAUSE);
        cluster.runAt(5);

        cluster.operate(JobOperation.RUN_NOW);
        a.succeed();
        cluster.runAt(27);

        assertEquals(List.of("2h#1", "5h#1"), cluster.runs());
        assertEquals(JobState.PAUSED, cluster.job().state());
    }

    @Test
    void requestedRunReplacesTheRetryThatThePauseHeldBack() {
        beginOnA(RETRYING);
        a.fail();
        cluster.operate(JobOperation.PAUSE);
        cluster.runAt(5);

        cluster.operate(JobOperation.RUN_NOW);
        a.succeed();
        cluster.operate(JobOperation.RESUME);
        cluster.runAt(25);

        assertEquals(List.of("2h#1", "5h#1"), cluster.runs());
    }

    @Test
    void retryOfARequestedRunWaitsUntilTheJobIsResumed() {
        beginOnA(RETRYING);
        a.succeed();
        cluster.operate(JobOperation.PAUSE);
        cluster.runAt(5);
        cluster.operate(JobOperation.RUN_NOW);
        a.fail();
        cluster.runAt(8);
        assertEquals(List.of("2h#1", "5h#1"), cluster.runs());

        cluster.operate(JobOperation.RESUME);

        assertEquals(List.of("2h#1", "5h#1", "5h#2"), cluster.runs());
    }

    @Test
    void requestThatWaitsForTheCurrentRunSurvivesAPause() {
        beginOnA(DEFAULT);
        cluster.operate(JobOperation.RUN_NOW);
        cluster.operate(JobOperation.PAUSE);

        a.succeed();

        assertEquals(List.of("2h#1", "2h#1"), cluster.runs());
    }

    private void beginOnA(JobOptions options) {
        a.register(NIGHTLY, options);
        cluster.runAt(2);
    }
}
