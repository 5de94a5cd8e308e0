package io.arewealive.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class RegressionTest {

    @Test
    void toleratesTenPercent() {
        assertEquals(Regression.NONE, Regression.of(result("ms", 109.0, 110.0), result("ms", 100.0, 100.0)));
    }

    @Test
    void toleratesOverlappingRounds() {
        assertEquals(Regression.WITHIN_SPREAD, Regression.of(result("ms", 104.0, 150.0), result("ms", 95.0, 105.0)));
    }

    @Test
    void flagsLongerTimeAndLowerRate() {
        assertEquals(Regression.WORSE, Regression.of(result("ms", 110.0, 120.0), result("ms", 95.0, 105.0)));
        assertEquals(Regression.WORSE, Regression.of(result("a second", 80.0, 90.0), result("a second", 95.0, 105.0)));
    }

    @Test
    void acceptsHigherRate() {
        assertEquals(Regression.NONE, Regression.of(result("a second", 200.0), result("a second", 100.0)));
    }

    @Test
    void saysWhenSpreadIsUnknown() {
        assertEquals(Regression.MEASURED_ONCE, Regression.of(result("alarms", 1.0), result("alarms", 0.0)));
    }

    private static BenchmarkResult result(String unit, Double... values) {
        return new BenchmarkResult("figure", unit, "default", List.of(values));
    }
}
