package io.arewealive.benchmarks.options;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class BenchmarkOptionsTest {

    @Test
    void refusesInvalidOptions() {
        for (String option : List.of(
                "--round=3",
                "--rounds=0",
                "--only=job",
                "--profile=slow",
                "--large=1",
                "--simulated=1001",
                "--baseline=")) {
            assertThrows(IllegalArgumentException.class, () -> BenchmarkOptions.parse("awa", "peers", option), option);
        }
    }

    @Test
    void formerNameOfLargeAlsoSelectsSimulator() {
        assertEquals(
                Set.of(BenchmarkType.LARGE, BenchmarkType.SIMULATED),
                BenchmarkOptions.parse("awa", "peers", "--only=crowd").benchmarks());
    }

    @Test
    void requiresOnlyWhatSelectedBenchmarksNeed() {
        var options = BenchmarkOptions.parse("awa", "peers", "--only=start,jobs,locks", "--baseline=HEAD~1");

        assertEquals(List.of("baseline=HEAD~1", "postgresql"), Prerequisites.of(options));
    }

    @Test
    void showsTheFormOfMisusedArguments() {
        Map.of("--rounds", "--rounds=VALUE", "chart", "<RESULTS >CHART.svg").forEach((argument, form) -> {
            var refusal = assertThrows(
                    IllegalArgumentException.class, () -> BenchmarkOptions.parse("awa", "peers", argument, "3"));
            assertTrue(refusal.getMessage().endsWith(form), refusal::getMessage);
        });
    }

    @Test
    void headlineIsShortUnlessMoreIsAskedFor() {
        BenchmarkOptions options = BenchmarkOptions.parse("awa", "peers", "--only=headline");

        assertEquals(List.of("default"), options.profiles());
        assertEquals(3, options.rounds());
        assertEquals(
                5,
                BenchmarkOptions.parse("awa", "peers", "--only=headline", "--rounds=5")
                        .rounds());
    }
}
