package io.arewealive.core.consensus.machine;

import static io.arewealive.status.NodeState.OFFLINE;
import static io.arewealive.status.NodeState.ONLINE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.step.Input;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a series of false alarms slows down failure detection, and that nothing else does. */
class OverloadBackoffTest {
    private static final Duration SECOND = Duration.ofSeconds(1);
    private static final String SLOWED = "failure detection is slowed down";

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(ints = {12, 22})
    void seriesOfFalseAlarmsEndsWhileCrashesAreStillKnownAtOnce(int size) {
        var cluster = new LargeCluster(size, size);
        List<Integer> observers = cluster.allExcept(cluster.voters());
        observers.subList(0, 4).forEach(node -> pause(cluster, node, 2));
        assertEquals(cluster.all(), nodesThatLogged(cluster, SLOWED));
        assertTrue(isShownInStatus(cluster));

        cluster.local.hosts.values().forEach(host -> host.events.clear());
        pause(cluster, observers.get(4), 8);
        assertEquals(List.of(), cluster.stateChanges(cluster.all(), List.of(observers.get(4))));

        List<Integer> killed = List.of(observers.get(5));
        killed.forEach(cluster.local::kill);
        cluster.await(Duration.ofMillis(100), cluster.allExcept(killed), killed, OFFLINE);

        cluster.local.host(observers.get(7)).frozen = true;
        cluster.await(SECOND.multipliedBy(23), cluster.voters(), List.of(observers.get(7)), OFFLINE);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("slow")
    void statusRequestDoesNotBypassTheSlowerDetection(int timeoutSeconds) {
        var cluster = new LargeCluster(9, 1);
        List.of(2, 3, 5, 6).forEach(node -> pause(cluster, node, 2));
        cluster.local.hosts.values().forEach(host -> host.events.clear());
        cluster.local.host(9).frozen = true;

        cluster.local.client.request(8, token -> new Input.QueryStatus(token, SECOND.toNanos() * timeoutSeconds));
        cluster.local.run(SECOND.multipliedBy(4));

        assertEquals(List.of(), cluster.stateChanges(cluster.all(), List.of(9)));
    }

    @Test
    @Tag("slow")
    void detectionIsFastAgainAfterOneMinuteAndForNodeThatReplaysTheSeries() {
        var cluster = new LargeCluster(9, 1);
        List.of(2, 3, 5, 6).forEach(node -> pause(cluster, node, 2));

        cluster.local.run(SECOND.multipliedBy(70));
        assertEquals(cluster.all(), nodesThatLogged(cluster, "back to normal speed"));
        assertFalse(isShownInStatus(cluster));
        cluster.local.hosts.values().forEach(host -> host.logLines.clear());
        cluster.local.start(10, false);
        cluster.local.run(SECOND.multipliedBy(6));
        cluster.local.host(9).frozen = true;

        cluster.await(SECOND, List.of(1, 2, 10), List.of(9), OFFLINE);
        assertEquals(
                List.of(),
                cluster.local.host(10).logLines.stream()
                        .filter(line -> line.contains(SLOWED))
                        .toList());
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void onePartitionIsNoSeries(boolean followsHang) {
        var cluster = new LargeCluster(14, 2);
        if (followsHang) {
            pause(cluster, 3, 2);
            cluster.local.hosts.values().forEach(host -> host.events.clear());
        }

        LargeClusterTest.assertPartitionIsShown(cluster, cluster.half(2), SECOND.multipliedBy(3));

        assertEquals(List.of(), nodesThatLogged(cluster, SLOWED));
    }

    @Test
    @Tag("slow")
    void twoUnstableNodesAndCrashesOfOthersAreNoSeries() {
        var cluster = new LargeCluster(9, 3);
        for (int crashing : List.of(3, 6, 8, 9)) {
            List.of(2, 5).forEach(node -> pause(cluster, node, 7));
            cluster.local.kill(crashing);
            cluster.local.run(SECOND);
            cluster.local.boot(cluster.local.host(crashing));
        }
        cluster.await(SECOND.multipliedBy(3), cluster.all(), cluster.all(), ONLINE);

        assertEquals(List.of(), nodesThatLogged(cluster, SLOWED));
    }

    private static void pause(LargeCluster cluster, int node, int seconds) {
        cluster.local.host(node).frozen = true;
        cluster.local.run(SECOND.multipliedBy(seconds));
        cluster.local.host(node).frozen = false;
        cluster.local.run(SECOND);
    }

    private static boolean isShownInStatus(LargeCluster cluster) {
        return cluster.local.host(cluster.size).snapshot().status().problems().stream()
                .anyMatch(problem -> problem.message().startsWith(SLOWED));
    }

    private static List<Integer> nodesThatLogged(LargeCluster cluster, String text) {
        return cluster.all().stream()
                .filter(node -> cluster.local.host(node).logLines.stream().anyMatch(line -> line.contains(text)))
                .toList();
    }
}
