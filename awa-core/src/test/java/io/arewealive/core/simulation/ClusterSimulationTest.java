package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.arewealive.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator. CONTRIBUTING.md describes its options. */
@Tag("R1")
@Tag("R2")
@Tag("R9")
@Tag("R10")
@Tag("R12")
@Tag("C2")
@Tag("C8")
@Tag("C18")
class ClusterSimulationTest {
    private final Long replayed = Long.getLong("test.cluster.seed");

    @Test
    void clustersAreSafeAndMakeProgress() {
        String trace = System.getProperty("test.cluster.trace", replayed == null ? "none" : "events");
        Trace.Detail detail = Trace.Detail.valueOf(trace.toUpperCase(Locale.ROOT));
        long first = replayed == null ? Long.getLong("test.cluster.first", 1) : replayed;
        int seeds = replayed == null ? Integer.getInteger("test.cluster.seeds", Effort.of(60, 1_000)) : 1;
        Map<String, Integer> reached = new TreeMap<>();
        List<String> violations = new ArrayList<>();
        long nanos = 0;
        long longest = 0;
        long digest = 0;
        for (long seed = first; seed < first + seeds && violations.size() < 20; seed++) {
            var simulation = new Simulation(seed, detail);
            try {
                simulation.run();
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                violations.add(e.getMessage().lines().findFirst().orElseThrow());
            }
            simulation.trace.rareStates.forEach(state -> reached.merge(state, 1, Integer::sum));
            nanos += simulation.cluster.nanos();
            longest = Math.max(longest, simulation.progress.longestNanos);
            digest = 31 * digest + simulation.trace.digest;
        }
        assertEquals("", String.join("\n", violations));
        System.out.printf(
                "%d seeds, %.1f simulated hours, longest recovery %.1f s, digest %x%n",
                seeds, nanos / 3.6e12, longest / 1e9, digest);
        reached.forEach((state, count) -> System.out.printf("%7d %s%n", count, state));
    }

    @Test
    void seedDeterminesAllEffects() {
        LongUnaryOperator digest = seed -> new Simulation(seed, Trace.Detail.DIGEST).run().trace.digest;
        assertEquals(digest.applyAsLong(1), digest.applyAsLong(1));
        assertNotEquals(digest.applyAsLong(1), digest.applyAsLong(2));
    }
}
