package io.arewealive.core.consensus.machine;

import static io.arewealive.core.simulation.LocalCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.controller.ControllerContext;
import io.arewealive.core.controller.MajorityClock;
import io.arewealive.core.records.ReplicatedRecords;
import io.arewealive.core.runtime.publish.KeyHistory;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.node.Lifetime;
import io.arewealive.node.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Long timeouts do not depend on the wall clock, which administrators and time servers adjust. */
class ClockJumpTest {

    private final LocalCluster cluster = new LocalCluster(3);

    @Test
    @Tag("slow")
    void ephemeralRowExpiresAfterTenMinutesDespiteClockJumps() {
        cluster.start(1, true);
        cluster.settle(Duration.ofSeconds(2), 1);
        Node two = node(2);
        cluster.start(
                new Node(
                        two.id(),
                        two.name(),
                        two.host(),
                        two.port(),
                        Lifetime.EPHEMERAL,
                        two.votes(),
                        two.witness(),
                        two.claimed(),
                        two.pinned()),
                false);
        cluster.settle(Duration.ofSeconds(5), 1, 2);
        cluster.kill(2);
        cluster.run(Duration.ofMinutes(2));

        cluster.clockMillis = Duration.ofHours(7).toMillis();
        cluster.run(Duration.ofMinutes(6));
        assertEquals(2, rows());
        cluster.clockMillis = -Duration.ofHours(7).toMillis();
        cluster.run(Duration.ofMinutes(3));

        assertEquals(1, rows());
    }

    @Test
    void jumpOfOwnClockNeverChangesTheTimeOfTheCluster() {
        IntStream.of(1, 2, 3).forEach(number -> cluster.start(number, number == 1));
        cluster.run(Duration.ofSeconds(5));
        var host = cluster.host(2);
        var records = new ReplicatedRecords(() -> host.snapshot().keys().view(), new KeyHistory());
        var context = new ControllerContext(
                1,
                host::snapshot,
                records,
                (earlier, command, timeout, then) -> {},
                Optional.empty(),
                cluster::nanos,
                () -> Instant.ofEpochMilli(cluster.now(host).wallMillis()));

        for (int hours : List.of(5, -5, 0)) {
            host.clockMillis = Duration.ofHours(hours).toMillis();
            for (int i = 0; i < 40; i++) {
                long error =
                        context.clusterTime().toEpochMilli() - cluster.now().wallMillis();
                assertTrue(Math.abs(error) < 100, error + " ms");
                cluster.run(Duration.ofMillis(100));
            }
        }
    }

    /** {@code AwaCluster.advanceClock} relies on this. */
    @Test
    void jumpOfAllClocksCountsAsSoonAsTheStatusIsRefreshed() {
        IntStream.of(1, 2, 3).forEach(number -> cluster.start(number, number == 1));
        cluster.run(Duration.ofSeconds(5));

        for (int day = 0; day < 3; day++) {
            cluster.run(Duration.ofMillis(10));
            cluster.clockMillis += Duration.ofDays(1).toMillis();

            long token = cluster.client.request(2, each -> new Input.QueryStatus(each, 1_000_000_000));
            cluster.runUntil(
                    Duration.ofSeconds(1),
                    "the status",
                    () -> cluster.host(2).answers.containsKey(token));

            Instant wall = Instant.ofEpochMilli(cluster.now().wallMillis());
            assertEquals(wall, MajorityClock.timeAt(cluster.host(2).snapshot(), cluster.nanos(), wall));
        }
    }

    private int rows() {
        return cluster.host(1).snapshot().table().nodes().size();
    }
}
