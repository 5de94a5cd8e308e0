package io.arewealive.core.consensus.raft;

import io.arewealive.node.NodeId;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/** The log positions that observers have reported to the leader. They never count toward a quorum. */
final class ObserverProgress {

    private static final int MAX_OBSERVERS = 4096;

    private record Reported(long durable, long when) {}

    /** The latest report of each observer, oldest first. */
    private final Map<NodeId, Reported> reported = new LinkedHashMap<>();

    private Optional<Map<NodeId, Long>> positions = Optional.empty();

    void reported(NodeId node, long durable, long now) {
        Reported before = reported.remove(node);
        if (reported.size() < MAX_OBSERVERS) {
            reported.put(node, new Reported(durable, now));
        }
        if (before == null || before.durable() != durable) {
            positions = Optional.empty();
        }
    }

    OptionalLong position(NodeId node) {
        Reported last = reported.get(node);
        return last == null ? OptionalLong.empty() : OptionalLong.of(last.durable());
    }

    /** Removes the positions reported before this time. */
    void forgetBefore(long when) {
        for (Iterator<Reported> each = reported.values().iterator();
                each.hasNext() && each.next().when() < when; ) {
            each.remove();
            positions = Optional.empty();
        }
    }

    void forget(NodeId node) {
        reported.remove(node);
        positions = Optional.empty();
    }

    /** Returns all positions as an immutable map. The same map instance is returned until a position changes. */
    Map<NodeId, Long> positions() {
        if (positions.isEmpty()) {
            positions = Optional.of(reported.entrySet().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            Map.Entry::getKey, each -> each.getValue().durable())));
        }
        return positions.get();
    }
}
