package io.arewealive.standalone.e2e;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** LeaderActions detects every violation and nothing else. */
class LeaderActionsTest {

    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final LeaderActions acts = new LeaderActions();

    private void add(String... lines) {
        List.of(lines).forEach(acts::add);
    }

    @Test
    void acceptsSuccessiveLeaders() {
        add("lead a 7 100 101", "lead a 7 200 201", "lead b 9 300 301", "lead c 12 400 401");

        assertEquals(List.of(), acts.violations());
        assertEquals("c", acts.leader());
        assertEquals(400, acts.lastLeaderCheck());
    }

    @Test
    void detectsOverlappingLeaders() {
        add("lead a 7 1000 1001", "lead b 9 3000 3001", "lead a 7 5000 5001", "lead c 12 4000 4001");

        assertEquals(2, acts.violations().size(), () -> acts.violations().toString());
        assertTrue(
                acts.violations().get(0).startsWith("a led for 1 us more after b led"),
                () -> acts.violations().toString());
    }

    @Test
    void detectsTokenUsedByTwoProcesses() {
        add("lead a 7 100 101", "lead b 7 200 201");

        assertEquals(List.of("b and a have the token 7"), acts.violations());
    }

    @Test
    void toleratesLateActOfSuspendedLeader() {
        add("lead a 7 100 101", "lead b 9 300 301", "lead a 7 200 900");

        assertEquals(List.of(), acts.violations());
        assertTrue(acts.toString().contains(" 1 late "), acts::toString);
    }

    @Test
    void detectsRepeatedRun() {
        add("run a 2000", "run b 4000", "run a 4000");

        assertEquals(List.of("a and b did what was due at 4000"), acts.violations());
    }

    @Test
    void reportsAsMissedOnlyRunsThatCouldHaveStarted() {
        LongStream.rangeClosed(0, 75).forEach(tick -> add("able b " + tick * 100));
        add("run a 2000", "run b 6000", "known b 8000", "run b 12000", "run b 14000");

        assertEquals(List.of(4_000L), acts.missedRuns(INTERVAL));
        assertEquals(List.of(4_000L, 10_000L), acts.skippedRuns(INTERVAL));
    }
}
