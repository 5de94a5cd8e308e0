package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RunLimitTest {

    private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"1, 0", "3, 0", "1, 20"})
    void eachJobRunsOnceWithinTheLimitAndWithoutAlerts(int nodes, int lateWrites) {
        TenantJobs cluster = limited(nodes, 5);
        cluster.register(200, job -> job % 2 == 0 ? HOURLY : HOURLY.skippingMissed());
        cluster.lateWrites = lateWrites;

        cluster.runAt(1, 30);
        assertTrue(cluster.shown().jobs().stream().allMatch(job -> job.state().isHealthy()));
        cluster.run(40);
        cluster.hasQuorum = false;
        cluster.run(2);
        cluster.hasQuorum = true;
        cluster.run(80);

        assertEquals(200, cluster.begun.size());
        assertEquals(200, Set.copyOf(cluster.begun).size());
        assertEquals(5, cluster.mostRuns);
        assertEquals(List.of(), cluster.alerts.states());
    }

    @Test
    void oldestDueTimeRunsFirst() {
        TenantJobs cluster = limited(1, 1);
        cluster.register(3, job -> Schedule.cron((50 - job) + " * * * *", ZoneOffset.UTC));

        cluster.runAt(1, 20);

        assertEquals(List.of("report:2", "report:1", "report:0"), cluster.begun);
    }

    @Test
    void queueThatStandsStillRaisesAnAlertThatNamesTheSetting() {
        TenantJobs cluster = limited(1, 1);
        cluster.runTime = Duration.ofDays(1);
        cluster.register(2, job -> HOURLY.skippingMissed());

        cluster.runAt(1, 9 * 60);
        assertEquals(List.of(), cluster.alerts.states());
        cluster.run(2 * 60);

        assertEquals(List.of("overdue"), cluster.alerts.states());
        assertTrue(cluster.shown().jobs().toString().contains("awa.jobs.max-running"));
    }

    private static TenantJobs limited(int nodes, int runs) {
        var cluster = new TenantJobs(nodes);
        cluster.nodes.forEach(rules -> rules.limitRuns(runs));
        return cluster;
    }
}
