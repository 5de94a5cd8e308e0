package io.arewealive.core.consensus.machine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.consensus.machine.context.SizeLimits;
import io.arewealive.core.simulation.LocalCluster;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.node.NodeId;
import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A {@link LocalCluster} of many nodes with the timing of the default profile. The numbers of the nodes are their order on the ring. */
final class LargeCluster {
    final LocalCluster local;
    final int size;

    /** Starts three voters and then all other nodes at once, and waits until the cluster is at rest. */
    LargeCluster(int size, long seed) {
        this.size = size;
        local = new LocalCluster(seed);
        local.useDefaultProfile(256 * 1024);
        List<Integer> voters = List.of(1, 1 + size / 3, 1 + 2 * size / 3);
        voters.forEach(number -> local.start(number, number == 1));
        local.runUntil(
                Duration.ofSeconds(10),
                "three voters",
                () -> local.host(1)
                        .published
                        .filter(it -> it.status().voters().size() == 3)
                        .isPresent());
        local.network.together(() -> allExcept(voters).forEach(number -> local.start(number, false)));
        await(Duration.ofSeconds(20), all(), all(), NodeState.ONLINE);
        local.run(Duration.ofSeconds(6));
        if (size > SizeLimits.STANDARD.view()) {
            local.run(Duration.ofSeconds(4));
            local.network.releaseIdleConnections(Duration.ofSeconds(3));
        }
        local.hosts.values().forEach(host -> host.events.clear());
    }

    List<Integer> all() {
        return allExcept(List.of());
    }

    List<Integer> allExcept(Collection<Integer> numbers) {
        return IntStream.rangeClosed(1, size)
                .boxed()
                .filter(number -> !numbers.contains(number))
                .toList();
    }

    /** Returns a random half of the nodes. */
    List<Integer> half(long seed) {
        List<Integer> shuffled = new ArrayList<>(all());
        Collections.shuffle(shuffled, new Random(seed));
        return shuffled.subList(0, size / 2);
    }

    /** Separates these nodes from all others. */
    void partition(List<Integer> side) {
        List<Integer> others = allExcept(side);
        local.network.together(() -> side.forEach(one -> others.forEach(other -> local.network.cut(one, other))));
    }

    /** Returns the status of a node as another one shows it. */
    NodeStatus status(int viewer, int subject) {
        return local.host(viewer).snapshot().status().nodes().stream()
                .filter(node -> node.id().equals(LocalCluster.id(subject)))
                .findFirst()
                .orElseThrow();
    }

    /**
     * Runs until all viewers show all subjects in this state, and returns how long that took, in steps of a hundredth of the limit.
     *
     * @throws AssertionError if that takes longer than the limit
     */
    Duration await(Duration limit, List<Integer> viewers, List<Integer> subjects, NodeState state) {
        Duration step = limit.dividedBy(100);
        for (int i = 0; i < 100; i++) {
            if (firstMismatch(viewers, subjects, state).isEmpty()) {
                return step.multipliedBy(i);
            }
            local.run(step);
        }
        assertShown(viewers, subjects, state);
        return limit;
    }

    void assertShown(List<Integer> viewers, List<Integer> subjects, NodeState state) {
        assertEquals(Optional.empty(), firstMismatch(viewers, subjects, state));
    }

    private Optional<String> firstMismatch(List<Integer> viewers, List<Integer> subjects, NodeState state) {
        for (int viewer : viewers) {
            Map<NodeId, NodeState> shown = new HashMap<>();
            local.host(viewer)
                    .published
                    .ifPresent(
                            snapshot -> snapshot.status().nodes().forEach(node -> shown.put(node.id(), node.state())));
            for (int subject : subjects) {
                NodeState found = shown.get(LocalCluster.id(subject));
                if (found != state) {
                    return Optional.of("n" + viewer + " shows n" + subject + " as " + found + " instead of " + state);
                }
            }
        }
        return Optional.empty();
    }

    /** Returns the messages of the events in which the viewers have reported a state change of one of the subjects. */
    List<String> stateChanges(List<Integer> viewers, List<Integer> subjects) {
        Set<String> names = subjects.stream().map(number -> "n" + number).collect(Collectors.toSet());
        return viewers.stream()
                .flatMap(viewer -> local.host(viewer).events.stream()
                        .filter(event -> event.type() == EventType.NODE_STATUS && names.contains(event.subject()))
                        .map(event -> "n" + viewer + ": " + event.message()))
                .toList();
    }

    /** Returns the state changes that the nodes of a side have reported of each other. Discards their cluster events, which the other side decided. */
    List<String> localChanges(List<Integer> side) {
        side.forEach(number -> local.host(number).events.removeIf(event -> event.stream() == EventStream.CLUSTER));
        return stateChanges(side, side);
    }

    /** Runs for ten seconds, and returns how many messages each node has sent per second, by its number. */
    Map<Integer, Double> messagesPerSecond() {
        local.hosts.values().forEach(host -> host.messageCount = 0);
        local.run(Duration.ofSeconds(10));
        Map<Integer, Double> rates = new TreeMap<>();
        all().forEach(number -> rates.put(number, local.host(number).messageCount / 10.0));
        return rates;
    }

    List<Integer> voters() {
        return local.host(local.leader()).snapshot().status().voters().stream()
                .map(name -> Integer.parseInt(name.substring(1)))
                .toList();
    }
}
