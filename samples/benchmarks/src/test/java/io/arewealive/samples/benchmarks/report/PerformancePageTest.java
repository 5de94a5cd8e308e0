package io.arewealive.samples.benchmarks.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PerformancePageTest {

    @TempDir
    Path results;

    @BeforeEach
    void saveRun() throws IOException {
        String environment = new BenchmarkEnvironment(Instant.EPOCH, 2, 0, "17.0.15+6", "Linux").json();
        Files.write(
                results.resolve("crash.jsonl"),
                List.of(
                        "{\"command\":\"run --only=lead\",\"commit\":\"abc\",\"processor\":\"a CPU\"}",
                        ResultLines.format(takeover("default", 100, 125, 900), "profile", environment),
                        ResultLines.format(takeover("etcd", 2_240), "peer", environment)));
    }

    private static BenchmarkResult takeover(String profile, int... millis) {
        return new BenchmarkResult(
                "takeover",
                "ms",
                profile,
                IntStream.of(millis).asDoubleStream().boxed().toList());
    }

    @Test
    void replacesTheTableWithTheMediansAndTheirSource() {
        String page = "<!-- table: crash\nA crash <= takeover\n-->\nan old table\n<!-- end of table -->\n";

        assertEquals("""
                <!-- table: crash
                A crash <= takeover
                -->

                | Measurement | AWA | For comparison |
                |---|---|---|
                | A crash | 125 ms | etcd: 2.2 s |

                Measured on 1970-01-01 at commit abc, with 2 cores (a CPU) and Java 17.0.15:
                `run --only=lead`

                <!-- end of table -->
                """, PerformancePage.withTables(page, results));
    }

    @Test
    void rejectsARowThatWasNotMeasured() {
        String page = "<!-- table: crash\nA hang <= hang\n-->\n<!-- end of table -->\n";

        var failure = assertThrows(IllegalArgumentException.class, () -> PerformancePage.withTables(page, results));
        assertEquals("the run crash has no measurement \"hang\"", failure.getMessage());
    }

    @Test
    void manualShowsTheSavedRuns() throws IOException {
        String page = Files.readString(Path.of("../../docs/performance.md"));

        assertEquals(PerformancePage.withTables(page, Path.of("results")), page, "run samples/benchmarks/run tables");
    }
}
