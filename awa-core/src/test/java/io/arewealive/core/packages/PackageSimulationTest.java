package io.arewealive.core.packages;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code -Dtest.packages.seed=N} prints the trace of one seed, and {@code -Dtest.packages.seeds=N} sets their number. */
@Tag("R16")
class PackageSimulationTest {
    @Test
    @Tag("slow")
    void keepsGuaranteesUnderRandomFaults() {
        Long only = Long.getLong("test.packages.seed");
        if (only != null) {
            trace(only);
            return;
        }
        List<String> violations = new ArrayList<>();
        int fences = 0;
        int overlaps = 0;
        int seeds = Integer.getInteger("test.packages.seeds", Effort.of(30, 300));
        for (long seed = 0; seed < seeds; seed++) {
            var simulation = new PackageSimulation(seed);
            try {
                simulation.run();
            } catch (SimChecks.Violation | RuntimeException e) {
                violations.add("\nseed " + seed + ": " + e);
            }
            fences += simulation.cluster.checks.fences.size();
            overlaps += simulation.cluster.checks.overlaps();
        }
        assertEquals(List.of(), violations);
        assertTrue(
                fences > seeds / 4 && overlaps > 0,
                "too few hard cases: " + fences + " fences, " + overlaps + " overlaps");
    }

    @Test
    @Tag("slow")
    void keepsGuaranteesWithAWatchdogAfterTheAgents() {
        for (long seed = 0; seed < Integer.getInteger("test.packages.seeds", Effort.of(8, 50)); seed++) {
            var simulation = new PackageSimulation(seed, SimCluster.Fence.AGENT);
            simulation.cluster.hasFallback = true;
            assertDoesNotThrow(simulation::run, "seed " + seed);
        }
    }

    @Test
    @Tag("slow")
    void keepsGuaranteesWhilePackagesOutlastTheirServers() {
        long adoptions = 0;
        for (long seed = 0; seed < Integer.getInteger("test.packages.seeds", Effort.of(18, 200)); seed++) {
            var simulation = new PackageSimulation(seed);
            simulation.keepsRunning = true;
            try {
                simulation.run();
            } catch (SimChecks.Violation e) {
                simulation.cluster.trace.forEach(System.out::println);
                throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
            }
            adoptions += simulation.cluster.trace.stream()
                    .filter(line -> line.endsWith("adopts the package"))
                    .count();
        }
        assertTrue(adoptions > 5, "too few adoptions: " + adoptions);
    }

    @Test
    @Tag("slow")
    void keepsGuaranteesWithAUnitThatOutlivesItsStopCommand() {
        int kills = 0;
        for (long seed = 0; seed < Integer.getInteger("test.packages.seeds", Effort.of(10, 200)); seed++) {
            PackageSimulation simulation = SlowUnitSeedRun.simulation(seed);
            long shown = seed;
            assertDoesNotThrow(
                    simulation::run, () -> "seed " + shown + "\n" + String.join("\n", simulation.cluster.trace));
            kills += simulation.cluster.hosts.stream()
                    .mapToInt(host -> host.kills)
                    .sum();
        }
        assertTrue(kills > 0, "no unit was killed");
    }

    /** With this seed, a node is replaced between the confirmation of its fence and its call. */
    @Test
    @Tag("slow")
    void doesNotFenceANodeThatHasJustTakenOverTheName() {
        assertDoesNotThrow(new PackageSimulation(841, SimCluster.Fence.IGNORED)::run);
    }

    /** With this seed, a node hands the package over before it has seen the record of its own lease. */
    @Test
    @Tag("slow")
    void continuesAfterAnImmediateHandover() {
        assertDoesNotThrow(new PackageSimulation(2550)::run);
    }

    private static void trace(long seed) {
        var simulation = new PackageSimulation(seed);
        try {
            simulation.run();
        } finally {
            simulation.cluster.trace.forEach(System.out::println);
        }
    }
}
