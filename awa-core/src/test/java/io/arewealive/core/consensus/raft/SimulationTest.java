package io.arewealive.core.consensus.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.testkit.Effort;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random runs of the Raft engine with faults. {@code -Dtest.sim.seed=N} repeats a single seed. */
class SimulationTest {

    private static final int SEEDS = Effort.of(60, 5_000);

    /** Includes the seeds with which {@link PlantedBugsTest} detects its bugs. */
    @Test
    @Tag("slow")
    void randomRunsViolateNoInvariant() {
        Long only = Long.getLong("test.sim.seed");
        LongStream planted = PlantedBugsTest.bugs().stream().mapToLong(PlantedBug::firstSeed);
        run(
                only != null
                        ? LongStream.of(only)
                        : LongStream.concat(
                                LongStream.rangeClosed(1, Integer.getInteger("test.sim.seeds", SEEDS)), planted));
    }

    private static void run(LongStream seeds) {
        long begin = System.nanoTime();
        List<Chaos.Outcome> outcomes = seeds.distinct().mapToObj(Chaos::run).toList();
        long committed = outcomes.stream().mapToLong(Chaos.Outcome::committed).sum();
        System.out.printf(
                "%d seeds in %.1f s: %d entries committed, %d acknowledged, %d elections%n",
                outcomes.size(),
                (System.nanoTime() - begin) / 1e9,
                committed,
                outcomes.stream().mapToLong(Chaos.Outcome::acknowledged).sum(),
                outcomes.stream().mapToLong(Chaos.Outcome::elections).sum());
        assertTrue(committed > 0);
    }
}
