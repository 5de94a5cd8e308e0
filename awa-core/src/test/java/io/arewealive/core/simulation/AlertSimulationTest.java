package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.testkit.Effort;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The invariants of alerts, in the cluster simulator. {@code -Dtest.alerts.seed=N} replays one seed. */
@Tag("slow")
class AlertSimulationTest {
    /** How many of 1,000 seeds must reach each state. */
    private static final Map<String, Integer> MINIMA = Map.of(
            "alerts compared", 400,
            "alert raised and cleared", 200,
            "alert without a quorum", 50,
            "alerts beyond the limit", 20,
            "summary of a burst", 50,
            "summary after a gap", 20,
            "duplicate", 20,
            "events compared", 200,
            "alert that another event has announced", 100);

    private final Long replayed = Long.getLong("test.alerts.seed");
    private final Trace.Detail detail = replayed == null ? Trace.Detail.NONE : Trace.Detail.EVENTS;

    private LongStream seeds(int count, Predicate<Plan> isSuitable) {
        return replayed != null
                ? LongStream.of(replayed)
                : LongStream.iterate(1, seed -> seed + 1)
                        .filter(seed -> Plan.of(seed).size() <= 5 && isSuitable.test(Plan.of(seed)))
                        .limit(count);
    }

    @Test
    void eachLastingProblemReachesTheReceiverOnceAndSoDoesItsEnd() {
        int count = Integer.getInteger("test.alerts.seeds", Effort.of(8, 150));
        var states = new RareStates(MINIMA);
        List<String> violations = new ArrayList<>();
        seeds(count, any -> true).forEach(seed -> {
            var world = new AlertWorld(seed, detail);
            try {
                world.runFaults();
            } catch (AssertionError e) {
                e.printStackTrace(System.out);
                violations.add(e.getMessage().lines().findFirst().orElseThrow().replace("cluster.seed", "alerts.seed"));
            }
            states.add(world.simulation.trace);
        });
        System.out.println(states);
        assertEquals("", String.join("\n", violations));
        assertEquals(List.of(), replayed == null ? states.missing(count) : List.of(), "states that are not reached");
    }

    @Test
    void restartsAndScalingRaiseNothing() {
        seeds(Effort.of(1, 40), AlertWorld::suitsPlannedOperations)
                .forEach(seed -> new AlertWorld(seed, detail).runPlannedOperations());
    }

    @Test
    void nodeThatLosesItsPeersAndItsReceiverReportsNoLostQuorumAfterwards() {
        seeds(Effort.of(2, 20), AlertWorld::suitsOutages)
                .forEach(seed -> new AlertWorld(seed, detail).runPulledCable());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void stallRaisesOneAlertThatLastsUntilWritesResume(boolean losesQuorum) {
        seeds(Effort.of(2, 20), AlertWorld::suitsStalls)
                .forEach(seed -> new AlertWorld(seed, detail).runStall(losesQuorum));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartOfAllNodesIsReportedAndLeavesNoAlertOpen(boolean isOneLate) {
        seeds(Effort.of(2, 20), AlertWorld::suitsOutages)
                .forEach(seed -> new AlertWorld(seed, detail).runFullRestart(isOneLate));
    }
}
