package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.arewealive.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the simulator. docs/development/simulators.md describes its options. */
@Tag("R1")
@Tag("R2")
@Tag("R9")
@Tag("R10")
@Tag("R12")
@Tag("C2")
@Tag("C8")
@Tag("C18")
@Tag("slow")
class ClusterSimulationTest {
    /** How many of 1,000 seeds must reach each state; about a third of the usual number. */
    private static final Map<String, Integer> MINIMA = Map.ofEntries(
            Map.entry("all instances replaced", 100),
            Map.entry("database enters or leaves the quorum", 20),
            Map.entry("database restored", 80),
            Map.entry("database stands in for a voter", 70),
            Map.entry("database with a backlog", 100),
            Map.entry("held lease lengthened", 30),
            Map.entry("held lease shortened", 30),
            Map.entry("history divided by a restore", 3),
            Map.entry("instance with a copy of the database", 17),
            Map.entry("instances that reach only the database", 17),
            Map.entry("keep-alive", 80),
            Map.entry("leader task interrupted", 150),
            Map.entry("leader that is no voter", 100),
            Map.entry("leader without the database", 10),
            Map.entry("lock acquired from the queue", 50),
            Map.entry("lock extended", 34),
            Map.entry("log set aside", 50),
            Map.entry("loss of a node and then of the database", 3),
            Map.entry("monitoring by neighbours", 200),
            Map.entry("new epoch with the database", 17),
            Map.entry("observations relayed", 150),
            Map.entry("one of a pair decides alone", 80),
            Map.entry("package with a database", 20),
            Map.entry("pair changes its voters with one node", 17),
            Map.entry("recovered by force", 17),
            Map.entry("renewal with an unknown outcome", 150),
            Map.entry("report routed along the tiers", 40),
            Map.entry("request repeated after an unknown outcome", 150),
            Map.entry("restore under a working cluster", 17),
            Map.entry("restore without any instance", 5),
            Map.entry("restored database filled again", 34),
            Map.entry("run interrupted", 10),
            Map.entry("run repeated", 34),
            Map.entry("snapshot installed", 700),
            Map.entry("stopped, with the cause in the status", 50),
            Map.entry("task under a lock interrupted", 17),
            Map.entry("upstream node lost", 50),
            Map.entry("view suspended", 50),
            Map.entry("voter lost while the status showed redundancy", 400),
            Map.entry("voters continue without the database", 34),
            Map.entry("voters without the database", 3),
            Map.entry("writes of jobs shared", 50),
            Map.entry("zone lost that was not essential", 50));

    private final Long replayed = Long.getLong("test.cluster.seed");

    @Test
    void clustersAreSafeAndMakeProgress() {
        String trace = System.getProperty("test.cluster.trace", replayed == null ? "none" : "events");
        Trace.Detail detail = Trace.Detail.valueOf(trace.toUpperCase(Locale.ROOT));
        long first = replayed == null ? Long.getLong("test.cluster.first", 1) : replayed;
        int seeds = replayed == null ? Integer.getInteger("test.cluster.seeds", Effort.of(60, 1_000)) : 1;
        var states = new RareStates(MINIMA);
        List<String> violations = new ArrayList<>();
        long nanos = 0;
        long longest = 0;

        // Each change of behavior changes what the seeds do, so further ones may make up for a state that was missed by
        // chance.
        for (long seed = first;
                seed < first + (states.missing(seeds).isEmpty() ? seeds : 3L * seeds) && violations.size() < 20;
                seed++) {
            var simulation = new Simulation(seed, detail);
            try {
                simulation.run();
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                violations.add(e.getMessage().lines().findFirst().orElseThrow());
            }
            states.add(simulation.trace);
            nanos += simulation.cluster.nanos();
            longest = Math.max(longest, simulation.progress.longestNanos);
        }
        System.out.printf("%.1f simulated hours, longest recovery %.1f s, %s%n", nanos / 3.6e12, longest / 1e9, states);
        assertEquals("", String.join("\n", violations));
        assertEquals(List.of(), states.missing(seeds), "states that the simulation no longer reaches");
    }

    /** Their seeds are cheap, and too few among the others. */
    @Test
    void pairsAndDatabaseQuorumsSurviveManyMoreFaults() {
        assumeTrue(replayed == null);
        LongStream.iterate(100_000, seed -> seed + 1)
                .filter(seed -> Plan.of(seed).hasOwnQuorum())
                .limit(Effort.of(80, 1_000))
                .forEach(seed -> new Simulation(seed, Trace.Detail.NONE).runFaults());
    }

    @Test
    void neitherTableLosesWritesWhenDirectoriesMoveBetweenTwoDatabases() {
        assumeTrue(replayed == null);
        Long seed = Long.getLong("test.moves.seed");
        int seeds = Integer.getInteger("test.moves.seeds", Effort.of(40, 1_000));
        int refusals = (seed == null ? LongStream.rangeClosed(1, seeds) : LongStream.of(seed))
                .mapToInt(each -> new MovedDirectories(each).run().refusals)
                .sum();
        assertTrue(seed != null || refusals >= seeds / 10, "too few seeds lead to a conflict");
    }

    @Test
    void receiverGetsAnAlertIfWritesStallForTwoMinutes() {
        assumeTrue(replayed == null);
        Long seed = Long.getLong("test.stalls.seed");
        int count = Integer.getInteger("test.stalls.seeds", Effort.of(10, 200));
        long[] seeds = seed != null
                ? new long[] {seed}
                : LongStream.iterate(1, each -> each + 1)
                        .filter(each -> LastingFaults.suits(Plan.of(each)))
                        .limit(count)
                        .toArray();
        int withQuorum = 0;
        for (long each : seeds) {
            var faults = new LastingFaults(each, seed == null ? Trace.Detail.NONE : Trace.Detail.EVENTS);
            try {
                faults.run();
            } catch (AssertionError e) {
                throw new AssertionError("-Dtest.stalls.seed=" + each + " fails", e);
            }
            withQuorum += faults.hasStalledWithQuorum ? 1 : 0;
        }
        System.out.println(withQuorum + " of " + seeds.length + " seeds stall with a quorum");
        assertTrue(seed != null || withQuorum > count / 20, "too few seeds stall with a quorum");
    }

    @Test
    void seedDeterminesAllEffects() {
        LongUnaryOperator digest = seed -> new Simulation(seed, Trace.Detail.DIGEST).run().trace.digest;
        assertEquals(digest.applyAsLong(1), digest.applyAsLong(1));
        assertNotEquals(digest.applyAsLong(1), digest.applyAsLong(2));
        long seedWithRetriedLockReleases = 100_731;
        assertEquals(digest.applyAsLong(seedWithRetriedLockReleases), digest.applyAsLong(seedWithRetriedLockReleases));
    }
}
