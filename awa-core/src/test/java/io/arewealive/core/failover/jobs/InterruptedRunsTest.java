package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InterruptedRunsTest {

    private static final JobOptions RETRIES = JobOptions.DEFAULT.withRetries(5, Duration.ofMinutes(1));

    @Test
    void failureAfterAnOutageNamesALeaseThatWouldHaveSufficed() {
        String failure = failureAfterOutage(JobOptions.DEFAULT.withLease(Duration.ofSeconds(30)));

        assertTrue(failure.contains("withLease(Duration.ofSeconds(50)) would have sufficed"), failure);
        assertEquals("", failureAfterOutage(JobOptions.DEFAULT.withLease(Duration.ofSeconds(50))));
    }

    @Test
    void failureByADeploymentNamesTheOptionThatRepeatsTheRun() {
        JobCluster cluster = running(RETRIES);
        cluster.a.rules.withdrawAll(JobOptions.DEFAULT_STOP_TIMEOUT, cluster.nanos());
        cluster.run(4_000);
        cluster.a.rules.ended(JobCluster.JOB, Optional.of(new InterruptedException().toString()), cluster.now());
        cluster.run(500);

        assertTrue(failure(cluster).matches(".*retries do not apply.*deployment.*withRerunIfLost.*"), failure(cluster));
    }

    @Test
    void failureByATimeLimitWarnsThatRetriesRepeatCompletedWork() {
        JobCluster cluster = running(RETRIES.withTimeLimit(Duration.ofSeconds(2)));
        cluster.run(3_000);
        cluster.a.succeed();

        assertTrue(failure(cluster).contains("idempotent"), failure(cluster));
    }

    private static String failureAfterOutage(JobOptions options) {
        JobCluster cluster = running(options);
        cluster.a.isConnected = false;
        cluster.run(37_000);
        boolean isInterrupted = !cluster.a.interruptions.isEmpty();
        if (isInterrupted) {
            cluster.a.succeed();
        }
        cluster.run(8_000);
        cluster.a.isConnected = true;
        cluster.run(2_000);
        if (!isInterrupted) {
            cluster.a.succeed();
        }
        return failure(cluster);
    }

    private static JobCluster running(JobOptions options) {
        var cluster = new JobCluster();
        cluster.a.register(Schedule.every(Duration.ofHours(1)), options);
        cluster.runAt(1);
        return cluster;
    }

    private static String failure(JobCluster cluster) {
        return cluster.shown().lastRuns().get(0).message().orElse("");
    }
}
