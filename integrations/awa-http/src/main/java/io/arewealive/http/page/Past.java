package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.history.Outage;
import io.arewealive.history.Span;
import io.arewealive.node.NodeId;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the page shows of the past.
 *
 * @param events the latest events, the newest first
 * @param nodes the availability of each node
 * @param quorumLost when the reporting node lost its quorum; empty if it has one, or if the time is unknown
 * @param jobAlerts when the open alert of each job was raised, by the subject of its problem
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
     * @param bars complete elements, which are not changed any more
     * @param laterGap the last period after the last outage in which nothing was observed, and which may hide another outage
     */
    record NodeAvailability(List<Element> bars, Optional<Outage> lastOutage, Optional<Span> laterGap) {}

    Optional<NodeAvailability> of(NodeId node) {
        return Optional.ofNullable(nodes.get(node));
    }
}
