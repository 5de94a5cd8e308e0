package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random runs of two nodes with a tie-breaker, with all kinds of faults. {@code -Dtest.pair.seed=N} repeats a single seed. */
@Tag("C18")
class TwoNodeQuorumSimulationTest {

    private static final int SEEDS = 50;

    @Test
    void responsesAreLinearizableUnderAllFaults() {
        Long only = Long.getLong("test.pair.seed");
        if (only != null) {
            System.out.println(KvChaos.runTwoNodes(only));
        } else {
            run(1, Integer.getInteger("test.pair.seeds", SEEDS), Long.MAX_VALUE);
        }
    }

    @Test
    @Tag("long")
    void manySeedsAreLinearizable() {
        Duration time = Duration.ofMinutes(Integer.getInteger("test.pair.minutes", 1));
        run(Long.getLong("test.pair.first", 10_000), Long.MAX_VALUE, time.toNanos());
    }

    private static void run(long first, long last, long nanos) {
        long begin = System.nanoTime();
        long seeds = 0;
        long operations = 0;
        long unknown = 0;
        long crashes = 0;
        for (long seed = first; seed <= last && System.nanoTime() - begin < nanos; seed++, seeds++) {
            KvChaos.Outcome outcome = KvChaos.runTwoNodes(seed);
            operations += outcome.operations();
            unknown += outcome.unknown();
            crashes += outcome.crashes();
        }
        System.out.printf(
                "%d pairs in %.1f s: %d operations, %d of unknown outcome, %d crashes: linearizable%n",
                seeds, (System.nanoTime() - begin) / 1e9, operations, unknown, crashes);
        assertTrue(operations > 50 * seeds && unknown > 0 && crashes > 0);
    }
}
