package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.raft.PlantedBug;
import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.testkit.Effort;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("R16")
class PlannedOperationsTest {
    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("test.packages.seeds", Effort.of(6, 60)));
    }

    @ParameterizedTest
    @Tag("slow")
    @MethodSource("seeds")
    void plannedOperationsCauseNoOutage(long seed) {
        var planned = new PlannedOperations(seed);
        try {
            planned.run();
        } catch (SimChecks.Violation e) {
            planned.cluster.trace.forEach(System.out::println);
            throw e;
        }
    }

    @Test
    @Tag("slow")
    void holderThatStartedInMaintenanceWaitsForItsSuccessor() {
        var planned = new PlannedOperations(1);
        planned.upgrade();
        planned.pass(20);
        SimHost holder = planned.holder();

        planned.close(holder);

        assertEquals(PackageState.RUNNING, planned.cluster.shown().state());
        assertNotEquals(holder, planned.holder());
    }

    @Test
    @Tag("slow")
    void commandDuringTheHandoverDoesNotDelayIt() {
        var planned = new PlannedOperations(1);
        SimHost holder = planned.holder();

        planned.commandAfter(2);
        planned.restart(holder, 30);

        assertNotEquals(holder, planned.holder());
    }

    static List<Arguments> bugs() {
        return List.of(
                Arguments.of(
                        PlantedBug.named("no patience with a slow stop")
                                .in("RunRules", "definition.mayStopSlowly()", "false"),
                        "alert"),
                Arguments.of(
                        PlantedBug.named("no return from failing nodes").in("PackageRules", "!mayReturn ||", "true ||"),
                        "no return"),
                Arguments.of(
                        PlantedBug.named("lists without ids")
                                .in("ListedNodes", "row.id().equals(ids.get(listed))", "false"),
                        "after a rename"));
    }

    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("long")
    void detectsPlantedBug(PlantedBug bug, String violation) throws ReflectiveOperationException {
        LongFunction<Optional<String>> run = bug.plant("packages.PlannedSeedRun");

        assertTrue(LongStream.range(0, 30)
                .mapToObj(run)
                .flatMap(Optional::stream)
                .anyMatch(each -> each.contains(violation)));
    }
}
