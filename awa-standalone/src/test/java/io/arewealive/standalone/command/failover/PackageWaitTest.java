package io.arewealive.standalone.command.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.failover.packages.records.PackageVariables;
import io.arewealive.failover.PackageStatus.PackageState;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PackageWaitTest {

    @Test
    void waitIncludesTheStopsOfDependentPackages() {
        var all = Map.of(
                "files", PackageVariables.definitionOf(Map.of("stop_timeout", "20", "before", "db")),
                "db", PackageVariables.definitionOf(Map.of("stop_timeout", "30")));

        assertEquals(40, lastSecond(PackageWait.forStop("db", all), 1000));
        assertEquals(
                61, lastSecond(PackageWait.forStop("files", all), 1000), "the stop of db has a margin of one second");
    }

    @Test
    void slowStopAddsToTheWait() {
        var all = Map.of("db", PackageVariables.definitionOf(Map.of("stop_timeout", "100")));

        assertEquals(410, lastSecond(PackageWait.forStop("db", all), 300));
    }

    @Test
    void explicitLimitAlsoEndsTheWaitForASlowStop() {
        assertEquals(3, lastSecond(PackageWait.atMost(Duration.ofSeconds(3)), 300));
    }

    private static int lastSecond(PackageWait wait, int haltingSeconds) {
        return IntStream.range(0, 1000)
                .takeWhile(second -> !wait.isOver(
                        second <= haltingSeconds ? PackageState.HALTING : PackageState.WAITING,
                        Duration.ofSeconds(second)))
                .max()
                .orElseThrow();
    }
}
