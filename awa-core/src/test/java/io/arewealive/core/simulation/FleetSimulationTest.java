package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The invariants of repairs and actions, in the cluster simulator. {@code -Dtest.fleet.seed=N} replays one seed. */
@Tag("H10")
@Tag("G13")
@Tag("slow")
class FleetSimulationTest {
    /** How many of 1,000 seeds must reach each state. */
    private static final Map<String, Integer> MINIMA = Map.of(
            "all repaired",
            400,
            "service restarted",
            400,
            "check repaired",
            300,
            "start after draining",
            200,
            "primary changed",
            100,
            "switch to a disconnected replica",
            100,
            "master without a node",
            20,
            "local command refused",
            20);

    private final Long replayed = Long.getLong("test.fleet.seed");

    static LongStream seedsFrom(long first) {
        return LongStream.iterate(first, seed -> seed + 1).filter(seed -> FleetWorld.isSuitable(Plan.of(seed)));
    }

    @Test
    void repairsWhatHasFailedAndNothingElse() {
        int count = Integer.getInteger("test.fleet.seeds", Effort.of(5, 200));
        var states = new RareStates(MINIMA);
        List<String> violations = new ArrayList<>();
        (replayed == null ? seedsFrom(1).limit(count) : LongStream.of(replayed)).forEach(seed -> {
            var world = new FleetWorld(seed, replayed == null ? Trace.Detail.NONE : Trace.Detail.EVENTS, "it fails");
            try {
                world.run();
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                violations.add(e.getMessage().lines().findFirst().orElseThrow().replace("cluster.seed", "fleet.seed"));
            }
            states.add(world.simulation.trace);
        });
        System.out.println(states);
        assertEquals("", String.join("\n", violations));
        assertEquals(List.of(), replayed == null ? states.missing(count) : List.of(), "states that are not reached");
    }

    /** Each of these texts has once decided something. They have one length, so that writes take the same time. */
    @Test
    void textsChangeNoDecision() {
        long seed = seedsFrom(1).findFirst().orElseThrow();
        List<List<String>> commands = Stream.of(
                        "it needs no restart: ", "HTTP WARNING", "the certificate is valid until ")
                .map(text ->
                        new FleetWorld(seed, Trace.Detail.NONE, text + "x".repeat(40 - text.length())).run().commands)
                .distinct()
                .toList();

        assertEquals(1, commands.size());
        assertFalse(commands.get(0).isEmpty());
    }
}
