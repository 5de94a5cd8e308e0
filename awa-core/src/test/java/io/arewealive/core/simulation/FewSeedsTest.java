package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs a few small seeds of each simulator in every build. A simulator throws if an invariant is violated. */
class FewSeedsTest {

    private static LongStream smallClusters(int count) {
        return LongStream.iterate(1, seed -> seed + 1)
                .filter(seed -> Plan.of(seed).size() == 3)
                .limit(count);
    }

    @Test
    void clustersKeepTheirInvariants() {
        smallClusters(2).forEach(seed -> assertDoesNotThrow(() -> new Simulation(seed, Trace.Detail.NONE).run()));
    }

    @Test
    void alertsKeepTheirInvariants() {
        smallClusters(1).forEach(seed -> assertDoesNotThrow(() -> new AlertWorld(seed, Trace.Detail.NONE).runFaults()));
    }

    @Test
    void repairsKeepTheirInvariants() {
        long seed = FleetSimulationTest.seedsFrom(1).findFirst().orElseThrow();

        assertDoesNotThrow(() -> new FleetWorld(seed, Trace.Detail.NONE, "it fails").run());
    }

    @ParameterizedTest
    @EnumSource(names = {"LEADERSHIPS", "JOBS", "LOCKS"})
    void leaseHoldersKeepTheirInvariants(Plan.Work work) {
        assertDoesNotThrow(() -> new HolderSimulation(1, Trace.Detail.NONE, work).run());
    }
}
