package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.EventTimes;
import io.arewealive.internal.history.Span;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Finds, in the cluster events, the periods in which the whole cluster had no quorum. Each new leader publishes such a
 * period.
 */
final class QuorumGaps {

    private QuorumGaps() {}

    static Optional<Span> of(Event event, List<Event> events) {
        if (event.type() != EventType.QUORUM) {
            return Optional.empty();
        }
        return EventTimes.detail(event, "from")
                .flatMap(from ->
                        EventTimes.detail(event, "to").map(to -> new Span(EventTimes.gapStart(from, to, events), to)));
    }

    /**
     * Returns true if the node was only partitioned, while the other nodes kept the quorum. The events after
     * {@code lastEvent} must show two things: the cluster noticed the node's absence, and every period without a quorum
     * was shorter than {@code hold}.
     */
    static boolean wasOnlyPartitioned(NodeId node, long lastEvent, List<Event> events, Duration hold) {
        boolean wasMissed = false;
        for (Event event : events) {
            if (event.number() <= lastEvent) {
                continue;
            }
            boolean isElection = of(event, events)
                    .filter(gap -> gap.length().compareTo(hold) < 0)
                    .isPresent();
            if (event.type() == EventType.QUORUM && !isElection) {
                return false;
            }
            wasMissed |= event.type() == EventType.NODE_STATUS
                    && node.toString().equals(event.details().get("node"));
        }
        return wasMissed;
    }
}
