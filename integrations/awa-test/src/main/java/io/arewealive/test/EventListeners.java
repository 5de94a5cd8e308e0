package io.arewealive.test;

import io.arewealive.event.AwaListener;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.LeaderChanges;
import io.arewealive.status.Severity;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Creates the events of an in-memory node, and passes them to the node's listeners. Callers must hold the node's
 * monitor.
 */
final class EventListeners {

    private final NodeContext node;
    private final Map<AwaListener, Set<EventStream>> listeners = new LinkedHashMap<>();
    private final Map<EventStream, Long> lastNumbers = new HashMap<>();

    EventListeners(NodeContext node) {
        this.node = node;
    }

    void add(AwaListener listener, Set<EventStream> streams) {
        listeners.put(listener, Set.copyOf(streams));
    }

    void remove(AwaListener listener) {
        listeners.remove(listener);
    }

    void quorumChanged(boolean hasQuorum) {
        publish(
                EventStream.LOCAL,
                EventType.QUORUM,
                "cluster",
                hasQuorum ? "there is a quorum" : InMemoryAwa.NO_QUORUM,
                Map.of("quorum", Boolean.toString(hasQuorum), "term", "1"));
    }

    /**
     * Publishes the event for a new leader.
     *
     * @param before the previous leader; empty if there was none
     */
    void elected(String leadership, String leader, String before) {
        boolean isMaster = leadership.equals(LeadershipStatus.MASTER);
        publish(
                EventStream.CLUSTER,
                isMaster ? EventType.MASTER : EventType.LEADERSHIP,
                leadership,
                LeaderChanges.describe(leadership, leader, before),
                Map.of("leader", leader, "before", before, "why", Election.REASON));
    }

    private void publish(
            EventStream stream, EventType type, String subject, String message, Map<String, String> details) {
        long number = lastNumbers.merge(stream, 1L, Long::sum);
        var event = new Event(stream, number, node.clock.instant(), type, Severity.INFO, subject, message, details);
        listeners.forEach((listener, streams) -> {
            if (streams.contains(stream)) {
                node.notifyLater(() -> {
                    if (node.read(() -> listeners.containsKey(listener))) {
                        listener.onEvent(event);
                    }
                });
            }
        });
    }
}
