package io.arewealive.standalone.command.failover;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.packages.records.PackageVariables;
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

    @Test
    void stopThatNeedsAnOperatorIsAwaitedOnlyWithAnExplicitLimit() {
        var wait = PackageWait.forStop("db", Map.of());
        var later = Duration.ofSeconds(6);

        assertFalse(wait.givesUpStop(PackageState.BLOCKED, true, Duration.ofSeconds(5)));
        assertFalse(wait.givesUpStop(PackageState.HALTING, false, later));
        assertTrue(wait.givesUpStop(PackageState.BLOCKED, false, later));
        assertTrue(wait.givesUpStop(PackageState.HALTING, true, later));
        assertFalse(PackageWait.atMost(Duration.ofMinutes(1)).givesUpStop(PackageState.BLOCKED, false, later));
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
