package io.arewealive.benchmarks.report;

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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PerformancePageTest {

    private static final String PAGE = "<!-- table: failover from crash -->\nan old table\n<!-- end of table -->\n";

    @TempDir
    Path directory;

    @BeforeEach
    void saveRun() throws IOException {
        String environment = new BenchmarkEnvironment(Instant.EPOCH, 2, 0, "17.0.15+6", "Linux").json();
        Files.write(
                Files.createDirectory(directory.resolve("results")).resolve("crash.jsonl"),
                List.of(
                        "{\"command\":\"run --only=lead\",\"commit\":\"abc\",\"processor\":\"a CPU\"}",
                        ResultLines.format(takeover("default", 100, 125, 900), "profile", environment),
                        ResultLines.format(takeover("default", 250), "baselineProfile", environment),
                        ResultLines.format(takeover("Hazelcast", 62_000), "peer", environment),
                        ResultLines.format(takeover("etcd tuned", 2_240), "peer", environment)));
    }

    private static BenchmarkResult takeover(String profile, int... millis) {
        return new BenchmarkResult(
                "limit: takeover",
                "ms",
                profile,
                IntStream.of(millis).asDoubleStream().boxed().toList());
    }

    private String pageWith(String template) throws IOException {
        Files.writeString(Files.createDirectories(directory.resolve("tables")).resolve("failover.txt"), template);
        return PerformancePage.withTables(PAGE, directory);
    }

    @Test
    void replacesTheTableWithTheMediansAndTheirSource() throws IOException {
        assertEquals("""
                <!-- table: failover from crash -->

                | A crash | 125 ms | 2.2 s |

                Measured on 1970-01-01 at commit abc, with 2 cores (a CPU) and Java 17.0.15:
                `run --only=lead`

                <!-- end of table -->
                """, pageWith("| A crash | {default: limit: takeover} | {etcd tuned: limit: takeover} |\n"));
    }

    @ParameterizedTest
    @CsvSource({"max default, 900 ms", "default / etcd tuned, 0.06", "default / Hazelcast, 0.002"})
    void computesOtherFigures(String subject, String expected) throws IOException {
        assertEquals(
                expected,
                pageWith("{" + subject + ": limit: takeover}\n")
                        .lines()
                        .toList()
                        .get(2));
    }

    @Test
    void rejectsAFigureThatWasNotMeasured() {
        var failure = assertThrows(IllegalArgumentException.class, () -> pageWith("{default: hang}"));

        assertEquals("the run crash has no measurement \"hang\" for default", failure.getMessage());
    }

    @Test
    void manualShowsTheSavedRuns() throws IOException {
        String page = Files.readString(Path.of("../../docs/performance.md"));

        assertEquals(PerformancePage.withTables(page, Path.of("")), page, "run testing/benchmarks/run tables");
    }
}
