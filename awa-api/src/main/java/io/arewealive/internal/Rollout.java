package io.arewealive.internal;

import io.arewealive.status.NodeState;
import io.arewealive.status.NodeStatus;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Summarizes a rollout, which is the time during which the online nodes run different releases. */
public final class Rollout {

    private Rollout() {}

    /**
     * Returns the number of online nodes on each release, largest first, such as {@code 2 on 1.4.2, 1 on 1.4.1}. Returns
     * empty unless there are at least two releases. Nodes without a release are not counted.
     */
    public static Optional<String> summary(Collection<NodeStatus> nodes) {
        Map<String, Long> counts = nodes.stream()
                .filter(node -> node.state() == NodeState.ONLINE)
                .flatMap(node -> node.info().release().stream())
                .collect(Collectors.groupingBy(release -> release, Collectors.counting()));
        if (counts.size() < 2) {
            return Optional.empty();
        }
        return Optional.of(counts.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue()
                        .thenComparing(Map.Entry.<String, Long>comparingByKey())
                        .reversed())
                .map(each -> each.getValue() + " on " + each.getKey())
                .collect(Collectors.joining(", ")));
    }
}
