package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.Input;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new node whose seed answers, but which is never admitted to the JGroups view. */
class JoiningWithoutViewTest {

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {4, 5, 6, 24})
    void joinsAfterShortWaitAndStaysOnline(int size) {
        var cluster = new LargeCluster(size, size);
        LocalCluster local = cluster.local;
        int newcomer = size + 1;
        List<Integer> all = IntStream.rangeClosed(1, newcomer).boxed().toList();
        local.network.postponesViews = true;

        local.deliver(local.start(newcomer, false), new Input.MemberReached(LocalCluster.id(size)));
        local.run(Duration.ofMillis(400));
        assertEquals(Optional.empty(), local.host(newcomer).clusterId, "the view has a head start");
        assertTrue(local.host(newcomer).snapshot().status().problems().stream()
                .noneMatch(problem -> problem.message().contains("none of")));

        cluster.await(Duration.ofSeconds(1), all, all, NodeState.ONLINE);
        local.hosts.values().forEach(host -> host.events.clear());
        local.run(Duration.ofSeconds(15));
        assertEquals(List.of(), cluster.stateChanges(all, all));
        assertEquals(List.of(), local.host(newcomer).snapshot().status().problems());
        assertTrue(
                local.network.connectionCount(newcomer) <= 8, local.network.connectionCount(newcomer) + " connections");
    }
}
