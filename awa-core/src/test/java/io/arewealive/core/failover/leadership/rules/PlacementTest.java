package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which node claims first, and which leaderships move. {@link Elections#of} explains the notation. */
class PlacementTest {
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(10));

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "m+ | !  | is in maintenance",
                "A+ | I! | an essential health check is not up on",
                "<+ | ! | held it last",
                "!+ | r | the task has failed on",
                "'' | +r | has priority 0",
                "r | '' | and is the leader of the log",
                "?+ | m | has no task for it",
                "x+ | ? | is not online"
            })
    void eachRuleOutweighsTheLaterOnes(String loser, String winner, String reason) {
        for (String names : List.of("ab", "ba")) {
            var placement =
                    new LeaderPlacement("0", Elections.of(names.charAt(0) + loser + " " + names.charAt(1) + winner));
            NodeId first = Elections.id(names.charAt(1));

            assertEquals(first, placement.first().orElseThrow().node());
            assertEquals(Duration.ZERO, placement.claimDelay(first, TIMING));
            assertEquals(Duration.ofSeconds(1), placement.claimDelay(Elections.id(names.charAt(0)), TIMING));
            List<String> why = placement.why(first);
            assertEquals(loser.contains("<") ? 3 : 2, why.size(), why::toString);
            assertTrue(why.get(why.size() - 1).contains(reason), why::toString);
        }
    }

    @ParameterizedTest
    @CsvSource({"aA< b+ cF, c", "aA< bI+ cF, c", "aF< b+ cF, b", "aF< bI+ cF, b"})
    void onlyTheSuccessorOfAnAvoidedLeaderMustBeKnownToBeFit(String candidates, char successor) {
        assertEquals(
                Elections.id(successor),
                new LeaderPlacement("0", Elections.of(candidates))
                        .first()
                        .orElseThrow()
                        .node());
    }

    @Test
    void reasonsOmitACandidateThatIsNotInTheNodeTable() {
        ClusterSnapshot all = Elections.of("a bx c");
        var withoutC = new ClusterSnapshot(
                all.self(),
                all.name(),
                true,
                all.leadershipStates(),
                Elections.of("a bx").nodes(),
                true);

        assertEquals(
                List.of("priority 0, 1 candidate is online", "b is not online"),
                new LeaderPlacement("0", withoutC).why(Elections.id('a')));
    }

    @ParameterizedTest
    @CsvSource({"a* b+, true", "a* b, false", "a* b+m, false", "a* b+!, false", "a* b+x, false", "a* b+I, false"})
    void onlyAHealthyCandidateWithAHigherPriorityPreempts(String candidates, boolean preempts) {
        assertEquals(
                preempts,
                new LeaderPlacement("0", Elections.of(candidates)).findBetter(0).isPresent());
    }

    @ParameterizedTest
    @CsvSource({"a, b, 100, 7", "b, a, 5000, 26"})
    void plannedSuccessorHasAHeadStart(char planned, char other, int groupSize, int seconds) {
        var placement = new LeaderPlacement(
                "0", Elections.of("ag bg"), Optional.of(new GroupPlan.Successor(Elections.id(planned), groupSize)));

        assertEquals(Duration.ZERO, placement.claimDelay(Elections.id(planned), TIMING));
        assertEquals(Duration.ofSeconds(seconds), placement.claimDelay(Elections.id(other), TIMING));
        assertEquals(
                "priority 0, 2 candidates are online",
                placement.why(Elections.id(planned)).get(0));
    }

    /** The result has the successor of each leadership, or {@code >} if its leader hands it over. */
    @ParameterizedTest
    @CsvSource({
        "ag bg; ag bg; ag bg; ag bg, aabb",
        "ag* bg; ag bg, .b",
        "ag bg; ag, ba",
        "ag< bg, b",
        "agx* bg, b",
        "agm bg, b",
        "ag? bg, b",
        "agI bg, b",
        "agI bgI, a",
        "agI bgx, a",
        "agI bgm, a",
        "a bg, b",
        "ag bg+, b",
        "ag+ bg; ag+ bg, aa",
        "ag! bg, b",
        "ag! bg!, a",
        "ag! bgx, a",
        "ag* bg; ag* bg, >.",
        "ag* bg; ag* bg; ag bg*, ...",
        "ag* bg; ag* bg; ag* bg; ag* bg; ag* bg, >>...",
        "ag* bg!; ag* bg; ag* bg, ...",
        "ag* bg!; ag* bg; ag* bg; ag* bg, .>..",
        "a* b; a* b, .."
    })
    void groupBecomesEvenWithTheFewestMoves(String leaderships, String expected) {
        assertEquals(expected, plan(leaderships, Map.of()));
    }

    @Test
    void ownDecisionsCountBeforeTheRecordsShowThem() {
        assertEquals(".b", plan("ag bg; ag bg", Map.of("0", true)));
        assertEquals("b.", plan("ag* bg; ag* bg", Map.of("0", false)));
        assertEquals(".a", plan("ag bg*; ag bg", Map.of("0", true)));
    }

    @Test
    void planIsReusedOnlyForTheSameInput() {
        var plan = new GroupPlan(Elections.of("ag"), Map.of());

        assertTrue(plan.isFor(Elections.of("ag"), Map.of()));
        assertFalse(plan.isFor(Elections.of("ag*"), Map.of()) || plan.isFor(Elections.of("ag"), Map.of("0", true)));
    }

    @Test
    void predictsTheSuccessorsOfEachLeader() {
        ClusterSnapshot snapshot = Elections.of("ag* bg cg", "ag* bg cg", "b*");

        assertEquals(Map.of("0", "b", "1", "c"), Succession.next(snapshot.leadershipStates(), snapshot.nodes()));
    }

    private static String plan(String leaderships, Map<String, Boolean> own) {
        ClusterSnapshot snapshot = Elections.of(leaderships.split(";", -1));
        var plan = new GroupPlan(snapshot, own);
        return snapshot.leadershipStates().keySet().stream()
                .map(name -> plan.successorOf(name)
                        .map(next -> snapshot.nodes().get(next.node()).name())
                        .orElse(plan.isExcess(name) ? ">" : "."))
                .collect(Collectors.joining());
    }
}
