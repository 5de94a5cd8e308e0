package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("C18")
class RetriedRunsTest {

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void retryPrefersAnotherInstanceAndNeedsNone(int instances) {
        var cluster = new TenantJobs(instances);
        cluster.failure = Optional.of("a class is missing");
        cluster.options = JobOptions.DEFAULT.withRetries(1, Duration.ofSeconds(1));
        cluster.register(1, job -> Schedule.every(Duration.ofHours(1)));
        for (int hour = 1; hour <= 10; hour++) {
            cluster.runAt(hour, 2);
            String first = cluster.shown().lastRuns().get(0).node();
            cluster.run(8);
            assertEquals(2 * hour, cluster.begun.size());
            assertEquals(
                    instances == 1, cluster.shown().lastRuns().get(0).node().equals(first));
        }
    }
}
