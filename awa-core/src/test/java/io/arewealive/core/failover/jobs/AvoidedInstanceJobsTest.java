package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class AvoidedInstanceJobsTest {
    private final JobCluster cluster = new JobCluster();

    private void register(Duration interval, JobCluster.Instance... instances) {
        Stream.of(instances).forEach(each -> each.register(Schedule.every(interval), JobOptions.DEFAULT));
    }

    /** Lets the time pass, and ends each run as soon as it has begun. */
    private void run(int seconds) {
        for (int step = 0; step < 20 * seconds; step++) {
            cluster.run(50);
            Stream.of(cluster.a, cluster.b)
                    .forEach(each -> each.rules.ended(JobCluster.JOB, Optional.empty(), cluster.now()));
        }
    }

    private static int runs(JobCluster.Instance instance) {
        return instance.decided(JobDecision.Begin.class).size();
    }

    @Test
    void avoidedInstanceLeavesAllRunsToTheOther() {
        register(Duration.ofSeconds(1), cluster.a, cluster.b);
        cluster.a.isAvoided = true;

        run(20);

        assertEquals(List.of(0, 19), List.of(runs(cluster.a), runs(cluster.b)));
    }

    @Test
    void avoidedInstanceAlsoLeavesLateRunToTheOther() {
        register(Duration.ofHours(1), cluster.a, cluster.b);
        cluster.run(500);
        cluster.a.isAvoided = true;

        cluster.millis = Duration.ofHours(1).plusSeconds(30).toMillis();
        run(10);

        assertEquals(List.of(0, 1), List.of(runs(cluster.a), runs(cluster.b)));
    }

    @Test
    void avoidedInstanceSkipsNoRunIfTheOtherDoesNotClaim() {
        register(Duration.ofSeconds(1), cluster.a, cluster.b);
        cluster.run(500);
        cluster.a.isAvoided = true;
        cluster.b.isConnected = false;

        run(20);

        assertEquals(20, runs(cluster.a), 1);
    }

    @Test
    void onlyInstanceWithTheJobRunsItOnTime() {
        register(Duration.ofHours(1), cluster.a);
        cluster.run(500);
        cluster.a.isAvoided = true;

        cluster.runAt(1);

        assertEquals(1, runs(cluster.a));
    }
}
