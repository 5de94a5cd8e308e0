package io.arewealive.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PerformanceTargetsTest {

    @Test
    void latenessIsComparedWithDbScheduler() {
        String name = MeasurementNames.JOBS_1_000 + MeasurementNames.JOB_MEDIAN_LATENESS;
        String tables = tables(
                result(name, "ms", "default", 160.0),
                result(name, "ms", "db-scheduler tuned", 100.0),
                result(name, "ms", "Quartz tuned", 400.0));

        assertTrue(tables.contains("db-scheduler tuned | 100 | **no**"), tables);
    }

    @Test
    void rateMustReachThatOfPeer() {
        String name = MeasurementNames.DATABASE_LOCK + MeasurementNames.ON_LEADER + MeasurementNames.LOCK_64_THREADS;
        String tables =
                tables(result(name, "a second", "default", 900.0), result(name, "a second", "ShedLock", 1000.0));

        assertTrue(tables.contains("1000 | **no**"), tables);
    }

    @Test
    void countAppliesToEachValue() {
        assertTrue(tables(result(MeasurementNames.TASKS_THREADS, "threads", "default", 9.0, 9.0, 31.0))
                .contains("**no**"));
    }

    @Test
    void missingReferenceGivesNoVerdict() {
        assertTrue(
                tables(result(MeasurementNames.RESTART, "ms", "default", 1.0)).contains("not measured"));
    }

    private static BenchmarkResult result(String name, String unit, String profile, Double... values) {
        return new BenchmarkResult(name, unit, profile, List.of(values));
    }

    private static String tables(BenchmarkResult awa, BenchmarkResult... peers) {
        var run = new RunResults();
        run.awa.add(awa);
        run.peers.addAll(List.of(peers));
        return new ResultTables(run).format(run.awa);
    }
}
