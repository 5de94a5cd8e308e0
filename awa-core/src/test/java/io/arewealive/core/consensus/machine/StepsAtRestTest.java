package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.core.simulation.SimHost;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts the steps of idle nodes. Wakeups cause most of the CPU usage of an idle node. */
class StepsAtRestTest {

    private static final int SECONDS = 10;

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {1, 3, 12})
    void heartbeatsOfManyNodesCauseFewSteps(int count) {
        var cluster = idleCluster(count);
        cluster.hosts.values().forEach(host -> host.stepCount = host.snapshotCount = 0);

        cluster.run(Duration.ofSeconds(SECONDS));

        for (SimHost host : cluster.hosts.values()) {
            String description = host.self.name() + " of " + count + ": " + host.stepCount + " steps, "
                    + host.snapshotCount + " snapshots";
            boolean votes = host.snapshot().status().voters().contains(host.self.name());
            int perNode = votes ? 6 : 2; // voters also reply to the pull requests of the others
            assertTrue(host.stepCount <= (25L + (long) perNode * count) * SECONDS, description);
            assertTrue(host.snapshotCount <= SECONDS + 1, description);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_500, 5_000, 7_500})
    @Tag("slow")
    void stepOfTheOwnClockIsMeasuredWithinTwoSeconds(int phaseMillis) {
        var cluster = idleCluster(3);
        cluster.run(Duration.ofMillis(phaseMillis));

        cluster.host(2).clockMillis = 5_000;

        cluster.runUntil(
                Duration.ofMillis(3_200),
                "the offset of n1 is published",
                () -> cluster.host(2)
                                .snapshot()
                                .status()
                                .nodes()
                                .get(0)
                                .clockOffsetMillis()
                                .orElseThrow()
                        < -4_900);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2_500, 5_000, 7_500})
    void leaderLearnsOfAFullDiskOfAVoterWithinTwoSeconds(int phaseMillis) {
        var cluster = idleCluster(3);
        cluster.run(Duration.ofMillis(phaseMillis));

        cluster.post(LocalCluster.id(2), new Input.PersistStalled("no room"));

        cluster.runUntil(
                Duration.ofMillis(2_800),
                "a problem with n2 is published",
                () -> cluster.host(1).snapshot().status().problems().stream()
                        .anyMatch(problem -> problem.subject().equals("n2")));
    }

    /** One step for each round of heartbeats, and those for the pings of the others and their replies. */
    @Test
    void repliesToHeartbeatsDoNotWakeTheLeader() {
        var cluster = idleCluster(3);
        cluster.host(1).stepCount = 0;

        cluster.run(Duration.ofSeconds(SECONDS));

        long rounds = Duration.ofSeconds(SECONDS).dividedBy(LocalCluster.RAFT.heartbeat());
        assertTrue(cluster.host(1).stepCount <= rounds + SECONDS, cluster.host(1).stepCount + " steps");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 10, 30, 60, 90})
    @Tag("slow")
    void writesAndReadsDoNotWaitForTheNextHeartbeat(int phaseMillis) {
        var cluster = idleCluster(3);
        cluster.run(Duration.ofMillis(phaseMillis));
        long timeout = Duration.ofSeconds(5).toNanos();
        var write = new Command.Write(new KvWrite.Unset("key"));
        for (LongFunction<Input> request : List.<LongFunction<Input>>of(
                token -> new Input.ReadKey(token, "key", timeout),
                token -> new Input.Submit(token, cluster.client.newCommandId(1), "operator", write, timeout))) {
            long token = cluster.client.request(1, request);

            cluster.run(Duration.ofMillis(20));

            assertTrue(cluster.host(1).answers.containsKey(token), "request " + token);
        }
    }

    private static LocalCluster idleCluster(int count) {
        var cluster = new LocalCluster(count);
        for (int number = 1; number <= count; number++) {
            cluster.start(number, number == 1);
            cluster.settle(
                    Duration.ofSeconds(10), IntStream.rangeClosed(1, number).toArray());
        }
        cluster.run(Duration.ofSeconds(10));
        return cluster;
    }
}
