package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random runs of the complete key-value store with all kinds of faults. {@code -Dtest.kv.seed=N} repeats a single seed. */
class KvSimulationTest {

    private static final int SEEDS = 15;

    /** Seeds that found a bug in the past. So far there are none, apart from those of {@link KvPlantedBugsTest}. */
    private static final long[] ONCE_FAILED = {};

    /** Includes the seeds with which {@link KvPlantedBugsTest} detects its bugs. */
    @Test
    @Tag("R1")
    @Tag("R2")
    @Tag("R9")
    @Tag("R10")
    @Tag("R12")
    void responsesAreLinearizableUnderAllFaults() {
        Long only = Long.getLong("test.kv.seed");
        if (only != null) {
            System.out.println(KvChaos.run(only));
        } else {
            LongStream planted = KvPlantedBugsTest.bugs().stream()
                    .mapToLong(each -> each.bug().firstSeed());
            LongStream.concat(LongStream.of(ONCE_FAILED), planted).distinct().forEach(KvChaos::run);
            run(1, Integer.getInteger("test.kv.seeds", SEEDS), Long.MAX_VALUE);
        }
    }

    @Test
    @Tag("long")
    void manySeedsAreLinearizable() {
        long first = Long.getLong("test.kv.first", 1_000);
        run(
                first,
                Long.MAX_VALUE,
                Duration.ofMinutes(Integer.getInteger("test.kv.minutes", 1)).toNanos());
    }

    private static void run(long first, long last, long nanos) {
        long begin = System.nanoTime();
        long seeds = 0;
        long operations = 0;
        long unknown = 0;
        long tokens = 0;
        long crashes = 0;
        long terms = 0;
        for (long seed = first; seed <= last && System.nanoTime() - begin < nanos; seed++, seeds++) {
            KvChaos.Outcome outcome = KvChaos.run(seed);
            operations += outcome.operations();
            unknown += outcome.unknown();
            tokens += outcome.tokens();
            crashes += outcome.crashes();
            terms += outcome.terms();
        }
        System.out.printf(
                "%d seeds in %.1f s: %d operations, %d of unknown outcome, %d tokens, %d crashes, %d leaders: linearizable%n",
                seeds, (System.nanoTime() - begin) / 1e9, operations, unknown, tokens, crashes, terms);
        assertTrue(operations > 80 * seeds && unknown > 0 && tokens > 0 && crashes > 0);
    }
}
