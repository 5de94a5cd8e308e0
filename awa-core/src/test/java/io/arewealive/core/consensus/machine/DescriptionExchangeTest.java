package io.arewealive.core.consensus.machine;

import static io.arewealive.core.consensus.health.Described.ESSENTIAL;
import static io.arewealive.core.consensus.health.Described.check;
import static io.arewealive.core.consensus.health.Described.description;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.base.wire.Protocol;
import io.arewealive.core.consensus.step.DescriptionMessage;
import io.arewealive.core.consensus.step.Effect;
import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.consensus.step.Message;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.Event;
import io.arewealive.health.HealthState;
import io.arewealive.status.Fitness;
import io.arewealive.status.NodeInfo;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class DescriptionExchangeTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private LargeCluster cluster;
    private LocalCluster local;

    private void start(int size) {
        cluster = new LargeCluster(size, size);
        local = cluster.local;
        cluster.all().forEach(number -> describe(number, "1", "U"));
        cluster.all().forEach(number -> await(cluster.all(), number, HealthState.UP));
    }

    private void describe(int number, String release, String results) {
        local.post(
                LocalCluster.id(number), new Input.Described(description(release, check("queue", ESSENTIAL, results))));
    }

    private Duration await(List<Integer> viewers, int subject, HealthState health) {
        return local.runUntil(
                LIMIT,
                "n" + subject + " is " + health,
                () -> viewers.stream()
                        .allMatch(viewer -> infoOn(viewer, subject)
                                .filter(info -> info.health() == health)
                                .isPresent()));
    }

    private Optional<NodeInfo> infoOn(int viewer, int subject) {
        return local.host(viewer).published.stream()
                .flatMap(snapshot -> snapshot.status().nodes().stream())
                .filter(node -> node.id().equals(LocalCluster.id(subject)))
                .map(NodeStatus::info)
                .findFirst();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 9, 24})
    void changeReachesAllNodesWithoutALeader(int size) {
        start(size);
        List<Integer> voters = cluster.voters();
        List<Integer> rest = cluster.allExcept(voters);
        voters.forEach(local::kill);
        cluster.await(LIMIT, rest, voters, NodeState.OFFLINE);
        local.run(Duration.ofSeconds(5));
        int sick = rest.get(0);

        describe(sick, "1", "UDD");

        Duration time = await(rest, sick, HealthState.DOWN);
        assertTrue(time.toMillis() < 1_500, time.toString());
        for (int viewer : rest) {
            assertFalse(local.host(viewer).snapshot().status().quorum());
            assertEquals(Fitness.AVOIDED, cluster.status(viewer, sick).info().fitness());
            NodeInfo lost = cluster.status(viewer, voters.get(0)).info();
            assertEquals(HealthState.UNKNOWN, lost.health());
            assertEquals(Optional.of("1"), lost.release());
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 9})
    void nothingIsSentOrLoggedWhileNothingChanges(int size) {
        start(size);
        local.run(Duration.ofSeconds(3));
        long applied = local.host(1).snapshot().log().status().applied();
        List<Message> sent = new ArrayList<>();
        local.afterStep = (host, effects) -> effects.stream()
                .filter(Effect.Send.class::isInstance)
                .map(effect -> ((Effect.Send) effect).message())
                .filter(DescriptionMessage.class::isInstance)
                .forEach(sent::add);

        local.run(Duration.ofSeconds(20));
        assertEquals(List.of(), sent);

        describe(2, "1", "UDD");
        await(cluster.all(), 2, HealthState.DOWN);
        assertFalse(sent.isEmpty());
        assertEquals(applied, local.host(1).snapshot().log().status().applied());
    }

    @Test
    void textThatEncodingChangesIsPublishedOnce() {
        start(3);
        describe(2, "cut \uD83D", "U");
        local.run(Duration.ofSeconds(3));
        long before = local.host(2).messageCount;

        local.run(Duration.ofSeconds(5));

        assertEquals(Optional.of("cut ?"), cluster.status(1, 2).info().release());
        assertTrue(local.host(2).messageCount - before < 100);
    }

    @Test
    void rapidChangesAreRateLimited() {
        start(3);
        long before = local.host(2).messageCount;

        for (int release = 0; release <= 1_000; release++) {
            describe(2, "r" + release, "U");
            local.run(Duration.ofMillis(1));
        }
        local.run(Duration.ofMillis(200));

        assertEquals(Optional.of("r1000"), cluster.status(1, 2).info().release());
        assertTrue(local.host(2).messageCount - before < 80);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 9})
    void changesDuringPartitionAndMessageLossArriveLater(int size) {
        start(size);
        cluster.partition(List.of(2));
        await(cluster.allExcept(List.of(2)), 2, HealthState.UNKNOWN);
        describe(2, "1", "UDD");
        describe(3, "1", "UGG");
        local.run(Duration.ofSeconds(2));

        local.network.heal();
        local.network.lossPercent = 20;
        local.run(Duration.ofSeconds(5));
        describe(1, "1", "UGG");
        local.run(Duration.ofSeconds(2));
        local.network.lossPercent = 0;

        await(cluster.all(), 2, HealthState.DOWN);
        await(cluster.all(), 3, HealthState.DEGRADED);
        await(cluster.all(), 1, HealthState.DEGRADED);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 9})
    void restartedProcessDoesNotInheritHealthEvenIfItsClockIsBehind(int size) {
        start(size);
        local.kill(2);
        local.host(2).clockMillis = -3_000;
        local.boot(local.host(2));
        cluster.await(LIMIT, cluster.all(), cluster.all(), NodeState.ONLINE);
        local.run(Duration.ofSeconds(2));
        cluster.all()
                .forEach(viewer ->
                        assertEquals(NodeInfo.UNKNOWN, cluster.status(viewer, 2).info(), "on n" + viewer));

        local.host(2).clockMillis = -3_600_000;
        describe(2, "2", "UGG");

        await(cluster.all(), 2, HealthState.DEGRADED);
        cluster.all().forEach(number -> await(List.of(2), number, number == 2 ? HealthState.DEGRADED : HealthState.UP));
    }

    @Test
    void nodeOfThePreviousReleaseGetsNoDescriptionsAndIsUnknown() {
        start(3);
        local.kill(3);
        local.host(3).protocol = Protocol.DESCRIPTIONS - 1;
        local.boot(local.host(3));
        cluster.await(LIMIT, cluster.all(), cluster.all(), NodeState.ONLINE);
        local.run(Duration.ofSeconds(3));

        describe(1, "1", "UDD");

        await(List.of(1, 2), 1, HealthState.DOWN);
        local.run(Duration.ofSeconds(3));
        assertEquals(NodeInfo.UNKNOWN, cluster.status(1, 3).info());
        assertNotEquals(HealthState.DOWN, cluster.status(3, 1).info().health());
    }

    @Test
    void changesAreRecordedAsEvents() {
        start(3);
        local.host(1).events.clear();

        describe(2, "1", "UDD");
        await(List.of(1), 2, HealthState.DOWN);
        describe(2, "1", "UDDU");
        await(List.of(1), 2, HealthState.UP);

        assertEquals(
                List.of("the health of n2 is down: queue", "the health of n2 is up"),
                local.host(1).events.stream().map(Event::message).toList());
    }
}
