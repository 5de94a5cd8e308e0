package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Effort;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs {@link HolderSimulation}. {@code -Dtest.holders.seed=N} prints one seed. */
@Tag("C2")
@Tag("C8")
@Tag("C18")
@Tag("slow")
class HolderSimulationTest {
    private final Long replayed = Long.getLong("test.holders.seed");

    @Test
    void leadersStopBeforeTheirLeaseEnds() {
        run(Plan.Work.LEADERSHIPS, Map.of("leader task interrupted", 700, "held lease shortened", 50));
    }

    @Test
    void runsStopBeforeTheirLeaseEnds() {
        run(Plan.Work.JOBS, Map.of("run interrupted", 100, "run repeated", 200));
    }

    @Test
    void locksAreNotUsedAfterTheirEnd() {
        run(
                Plan.Work.LOCKS,
                Map.of(
                        "task under a lock interrupted",
                        400,
                        "lock extended",
                        300,
                        "lock acquired from the queue",
                        400));
    }

    @Test
    void healthChecksMoveWorkButNeverStopIt() {
        var states = new RareStates(Map.of("process avoided", 100));
        int seeds = Effort.of(60, 1_000);
        for (int seed = seeds; seed > 0; seed--) {
            Plan.Work kind = seed % 2 == 0 ? Plan.Work.JOBS : Plan.Work.LEADERSHIPS;
            states.add(new HolderSimulation(seed, Trace.Detail.NONE, kind)
                    .withHealthChecks()
                    .run()
                    .trace);
        }
        assertEquals(List.of(), states.missing(seeds), "states that the simulation no longer reaches");
    }

    private void run(Plan.Work kind, Map<String, Integer> minima) {
        if (replayed != null) {
            new HolderSimulation(replayed, Trace.Detail.EVENTS, kind).run();
            return;
        }
        var states = new RareStates(minima);
        int seeds = Integer.getInteger("test.holders.seeds", Effort.of(100, 3_000));
        for (int seed = seeds; seed > 0; seed--) {
            states.add(new HolderSimulation(seed, Trace.Detail.NONE, kind).run().trace);
        }
        System.out.println(kind + ": " + states);
        assertEquals(List.of(), states.missing(seeds), "states that the simulation no longer reaches");
    }
}
