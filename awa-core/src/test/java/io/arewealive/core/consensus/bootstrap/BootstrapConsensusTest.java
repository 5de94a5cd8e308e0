package io.arewealive.core.consensus.bootstrap;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.BootstrapMessage;
import io.arewealive.core.consensus.step.BootstrapPromise;
import io.arewealive.node.NodeId;
import io.arewealive.testkit.Effort;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes with empty disks that bootstrap a cluster from the same list. */
@Tag("A4")
class BootstrapConsensusTest {

    private static final int SEEDS = Effort.of(200, 1_000);

    @Test
    @Tag("slow")
    void bootstrapsExactlyOneClusterDespiteFaults() {
        int formed = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var simulation = new BootstrapSimulation(seed, 2 + seed % 4, false);

            simulation.runWithFaults(Duration.ofSeconds(8));
            formed += simulation.clusters().size();
            assertTrue(simulation.clusters().size() <= 1, "seed " + seed + "\n" + simulation.describe());
            simulation.endFaults();
            simulation.startAll();
            simulation.run(Duration.ofSeconds(15));

            String all = "seed " + seed + "\n" + simulation.describe();
            assertEquals(1, simulation.clusters().size(), all);
            assertEquals(1, simulation.bootstrapNodes().size(), all);
            assertTrue(simulation.allRunningNodesHaveJoined(), all);
        }
        assertTrue(formed > SEEDS / 10, "the faults must leave some time for the bootstrap: " + formed);
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({"2, 2, 1", "2, 3, 1", "3, 3, 1", "3, 5, 1", "2, 6, 6"})
    void expectedInstancesBootstrapExactlyOneClusterDespiteFaults(int expected, int running, int resolved) {
        for (int seed = 0; seed < Effort.of(15, 50); seed++) {
            var simulation = new BootstrapSimulation(seed, running, false).expecting(expected, resolved);
            simulation.runWithFaults(Duration.ofSeconds(8));
            simulation.endFaults();
            simulation.startAll();
            simulation.run(Duration.ofSeconds(15));

            assertEquals(1, simulation.clusters().size(), "seed " + seed + "\n" + simulation.describe());
        }
    }

    @ParameterizedTest
    @CsvSource({"3, 3, 1, 2 of the 3 instances", "3, 6, 3, 3 of the 4 instances"})
    void tooFewInstancesBehindOneNameWait(int expected, int resolved, int missing, String progress) {
        var simulation = new BootstrapSimulation(1, resolved, false).expecting(expected, resolved);
        simulation.startAllBut(missing);
        simulation.run(Duration.ofSeconds(8));

        assertEquals(Set.of(), simulation.clusters());
        assertTrue(simulation.describe().contains(progress), simulation.describe());
    }

    @Test
    void instancesBehindOneNameWaitOneMinuteForAddressesThatDoNotAnswer() {
        var simulation = new BootstrapSimulation(1, 7, false).expecting(3, 7);
        simulation.isolate(3);
        simulation.startAll();

        simulation.run(Duration.ofSeconds(59));
        assertEquals(Set.of(), simulation.clusters());
        String status = simulation.describe();
        assertTrue(status.contains("for an answer from n0:7800 (orders.test:7800), n1:7800"), status);

        simulation.run(Duration.ofSeconds(15));
        assertEquals(1, simulation.clusters().size(), simulation.describe());
    }

    /** A pod refuses connections from the time when it has an address until its application has started. */
    @ParameterizedTest
    @CsvSource({"3, 0", "5, 2"})
    void statefulSetDoesNotWaitForPodsThatAreStillStarting(int replicas, int starting) {
        var simulation = new BootstrapSimulation(1, replicas, false).expecting(3, replicas);
        simulation.startAllBut(starting);

        simulation.run(Duration.ofSeconds(15));

        assertEquals(1, simulation.clusters().size(), simulation.describe());
    }

    /** The proposer may have waited long ago, or may run a release that does not wait. */
    @Test
    void nodeMakesNoPromiseWhileItWaitsForAnAddress() {
        var members = new BootstrapMembers(List.of("a:7800", "b:7800", "c:7800"), BootstrapPromise.NONE);
        var consensus = new BootstrapConsensus(new NodeId(new UUID(0, 1)), members, new SplittableRandom(1), 0);
        consensus.setOwnAddresses(Set.of("a:7800"));
        var proposer = new NodeId(new UUID(0, 2));
        var prepare = new BootstrapMessage.Prepare(new BootstrapPromise.Ballot(1, proposer));
        var message = new BootstrapMessage(members.list(), 1, prepare);
        long minute = Duration.ofMinutes(1).toNanos();

        assertEquals(List.of(), consensus.received(proposer, message, minute - 1));
        assertEquals(1, consensus.received(proposer, message, minute).size());
    }

    @Test
    @Tag("slow")
    void simulationDetectsDisksThatForgetPromises() {
        int two = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            var simulation = new BootstrapSimulation(seed, 2 + seed % 4, true);
            simulation.runWithFaults(Duration.ofSeconds(8));
            two += simulation.clusters().size() > 1 ? 1 : 0;
        }
        assertTrue(two > 0, "not detected in " + SEEDS + " runs");
    }

    @Test
    void quorumBootstrapsClusterAndMinorityDoesNot() {
        for (int seed = 0; seed < Effort.of(50, 300); seed++) {
            int size = 3 + seed % 4;
            int maxMissing = (size - 1) / 2;

            var enough = new BootstrapSimulation(seed, size, false);
            enough.startAllBut(maxMissing);
            enough.run(Duration.ofSeconds(8));
            assertEquals(1, enough.clusters().size(), "seed " + seed + "\n" + enough.describe());
            assertTrue(enough.allRunningNodesHaveJoined(), enough.describe());

            var few = new BootstrapSimulation(seed, size, false);
            few.startAllBut(maxMissing + 1);
            few.run(Duration.ofSeconds(8));
            assertEquals(Set.of(), few.clusters(), "seed " + seed + "\n" + few.describe());
        }
    }

    @Test
    void ignoresOrderAndSpellingOfTheList() {
        var one = new BootstrapMembers(List.of("B:7800", "a:7800", "a:7800"), BootstrapPromise.NONE);
        var other = new BootstrapMembers(List.of("a:7800", "b:7800"), BootstrapPromise.NONE);

        assertEquals(one.list(), other.list());
        assertEquals(2, one.quorum(0));
        assertEquals(Optional.of(1), one.placeOf(Set.of("b:7800")));
        assertEquals(Optional.empty(), one.placeOf(Set.of("c:7800")));
    }

    @Test
    void decodesEncodedPromises() {
        var id = new NodeId(new UUID(0, 7));
        var ballot = new BootstrapPromise.Ballot(3, id);
        var promise = new BootstrapPromise(
                ballot,
                Optional.of(new BootstrapPromise.Accepted(ballot, new BootstrapPromise.Choice(id, new UUID(3, 1)))));

        assertEquals(promise, BootstrapPromise.decode(promise.encode()));
        assertEquals(BootstrapPromise.NONE, BootstrapPromise.decode(BootstrapPromise.NONE.encode()));
    }
}
