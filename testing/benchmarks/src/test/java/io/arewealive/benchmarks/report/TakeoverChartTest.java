package io.arewealive.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class TakeoverChartTest {

    @Test
    void drawsAwaAndPeersToScaleWithoutBaseline() {
        String svg = TakeoverChart.draw(List.of(
                "| a table |",
                line("profile", "default", 100),
                line("peer", "etcd", 1_000),
                line("baselineProfile", "default", 777)));

        assertTrue(svg.contains("AWA</text><rect y=\"-12\" width=\"47.0\""), svg);
        assertTrue(svg.contains("etcd</text><rect y=\"-12\" width=\"470.0\""), svg);
        assertFalse(svg.contains("777"), svg);
    }

    @Test
    void refusesRunWithoutTakeovers() {
        assertThrows(IllegalArgumentException.class, () -> TakeoverChart.draw(List.of()));
    }

    private static String line(String key, String label, double millis) {
        var result = new BenchmarkResult(MeasurementNames.SERVICE_CRASH_FAILOVER, "ms", label, List.of(millis));
        return ResultLines.format(result, key, "\"cores\":2");
    }
}
