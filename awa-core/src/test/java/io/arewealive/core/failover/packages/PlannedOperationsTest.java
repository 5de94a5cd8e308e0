package io.arewealive.core.failover.packages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.arewealive.failover.PackageStatus.PackageState;
import io.arewealive.testkit.Effort;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("R16")
class PlannedOperationsTest {
    static LongStream seeds() {
        return LongStream.range(0, Integer.getInteger("test.packages.seeds", Effort.of(6, 60)));
    }

    @ParameterizedTest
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
    void commandDuringTheHandoverDoesNotDelayIt() {
        var planned = new PlannedOperations(1);
        SimHost holder = planned.holder();

        planned.commandAfter(2);
        planned.restart(holder, 30);

        assertNotEquals(holder, planned.holder());
    }
}
