package io.arewealive.core.failover.jobs;

import static io.arewealive.core.failover.jobs.JobCluster.JOB;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Node a closes the registration of a job during a run, and node b keeps the job. */
@Tag("C19")
class WithdrawnRunsTest {
    private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runIsNoSuccessAndRaisesNoAlert(boolean throwsException) {
        beginOnA(JobOptions.DEFAULT);

        closeRegistration(JobOptions.DEFAULT);
        if (throwsException) {
            a.fail();
        } else {
            a.succeed();
        }

        assertEquals(RunState.FAILED, cluster.shown().lastRuns().get(0).outcome());
        assertEquals(JobState.WAITING, cluster.job().state());
        assertEquals(Optional.empty(), cluster.job().lastSuccess());
        assertEquals(Optional.empty(), cluster.job().problem());
        assertEquals(List.of(), cluster.alertsAfterHold());

        cluster.runAt(2);
        assertEquals(List.of(), cluster.alertsAfterHold());
        cluster.b.fail();
        assertEquals(List.of("failed"), cluster.alertsAfterHold());
    }

    @Test
    void alertOfAnEarlierFailureStaysOpen() {
        beginOnA(JobOptions.DEFAULT);
        a.fail();
        cluster.runAt(2);

        closeRegistration(JobOptions.DEFAULT);
        a.succeed();

        assertEquals(JobState.FAILED, cluster.job().state());
        assertEquals(List.of("failed"), cluster.alertsAfterHold());
    }

    @Test
    void runThatThrowsIsRetriedOnAnotherNode() {
        JobOptions options = JobOptions.DEFAULT.withRetries(1, Duration.ZERO);
        beginOnA(options);

        closeRegistration(options);
        a.fail();

        assertEquals(List.of("1h#1", "1h#2"), cluster.runs());
    }

    private void beginOnA(JobOptions options) {
        a.register(HOURLY, options);
        cluster.runAt(1);
    }

    private void closeRegistration(JobOptions options) {
        cluster.b.register(HOURLY, options);
        a.rules.withdraw(JOB, cluster.nanos());
        a.rules.interruptedByRemoval(JOB);
        cluster.run(500);
    }
}
