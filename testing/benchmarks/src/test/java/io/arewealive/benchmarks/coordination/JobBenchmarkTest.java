package io.arewealive.benchmarks.coordination;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.benchmarks.workload.JobRuns;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobBenchmarkTest {

    @Test
    void sortsLatenessOfCompleteRound() {
        assertArrayEquals(new double[] {2, 7}, JobBenchmark.sortedLateness(JobRuns.parse("0:7  1:2"), 2));
    }

    @Test
    void refusesMissingRepeatedAndEarlyRuns() {
        for (String runs : List.of("", "0:1", "0:1 0:2", "0:1 1:1 1:2", "0:-1 1:1")) {
            assertThrows(IllegalStateException.class, () -> JobBenchmark.sortedLateness(JobRuns.parse(runs), 2), runs);
        }
    }
}
