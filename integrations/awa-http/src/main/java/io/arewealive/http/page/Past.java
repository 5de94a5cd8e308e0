package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.internal.history.Outage;
import io.arewealive.internal.history.Span;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The historical data that the page shows.
 *
 * @param events the latest events, the newest first
 * @param nodes the availability of each node
 * @param quorumLost when the reporting node lost its quorum; empty if it has a quorum, or if the time is unknown
 * @param jobAlerts when each open job alert was raised, keyed by the subject of the alert's problem
 */
record Past(
        List<Event> events,
        Map<NodeId, NodeAvailability> nodes,
        Optional<Instant> quorumLost,
        Map<String, Instant> jobAlerts) {

    static final Past UNKNOWN = new Past(List.of(), Map.of(), Optional.empty(), Map.of());

    /**
     * The availability of one node.
     *
     * @param bars the rendered availability bars, which must not be modified
     * @param laterGap the latest unobserved period since the last outage; it may hide another outage
     */
    record NodeAvailability(List<Element> bars, Optional<Outage> lastOutage, Optional<Span> laterGap) {}

    Optional<NodeAvailability> of(NodeId node) {
        return Optional.ofNullable(nodes.get(node));
    }
}
