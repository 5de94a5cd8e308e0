package io.arewealive.internal.history;

import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.OptionalDouble;

/**
 * The availability of one node.
 *
 * @param id the node id
 * @param name the node name
 * @param since the start of the whole history, or the time when the node was added to the table if that is later
 * @param availability the online time as a percentage of the known time, 0 to 100; empty if nothing is known
 * @param down the known downtime
 * @param unknown the total time during which the node's state is unknown
 * @param outages all outages in ascending order
 * @param unobserved the periods in which the node's state is unknown; they may overlap
 */
public record NodeHistory(
        NodeId id,
        String name,
        Instant since,
        OptionalDouble availability,
        Duration down,
        Duration unknown,
        List<Outage> outages,
        List<Span> unobserved) {

    /** Copies the lists. */
    public NodeHistory {
        outages = List.copyOf(outages);
        unobserved = List.copyOf(unobserved);
    }
}
