package io.arewealive.core.failover.jobs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PacedJobsTest {

    @ParameterizedTest
    @CsvSource({"1, 12", "250, 12", "500, 6", "10000, 3"})
    void manyJobsAreEvaluatedLessOften(int jobs, int evaluationsIn12Seconds) {
        var cluster = new JobCluster();
        cluster.a.register(Schedule.every(Duration.ofHours(1)), JobOptions.DEFAULT);
        cluster.run(500);
        var section = new JobSection(Collections.nCopies(jobs, cluster.job()), List.of(), List.of(), Map.of());
        var paced = new PacedJobs();
        var evaluations = new AtomicInteger();

        for (long second = 0; second < 12; second++) {
            paced.get(
                    () -> {
                        evaluations.incrementAndGet();
                        return new PacedJobs.Result(section, List.of());
                    },
                    second * 1_000_000_000);
        }

        assertEquals(evaluationsIn12Seconds, evaluations.get());
    }
}
