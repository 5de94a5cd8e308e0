package io.arewealive.core.consensus.machine.context;

import io.arewealive.core.consensus.step.DiskState;
import io.arewealive.core.consensus.step.NodeFacts;
import io.arewealive.node.NodeId;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The facts that other nodes have reported about themselves, and the round trips that this node has measured to them.
 */
public final class PeerFacts {
    private final Map<NodeId, Report> reports = new TreeMap<>();
    private final Map<NodeId, RoundTrip> roundTrips = new HashMap<>();

    /**
     * The facts of a node, the time of the report, and the number of changes by which its node table lagged at that
     * time.
     */
    public record Report(NodeId node, NodeFacts facts, long atNanos, long lag) {}

    /** Replaces the facts of a node. Returns true if anything other than the time and the log position has changed. */
    public boolean reported(Report report) {
        Report previous = reports.put(report.node(), report);
        return previous == null || report.facts().differsFrom(previous.facts());
    }

    public void measured(NodeId node, RoundTrip roundTrip) {
        roundTrips.put(node, roundTrip);
    }

    /** Keeps the facts and measurements of the given nodes, and discards the rest. */
    public void retain(Set<NodeId> nodes) {
        reports.keySet().retainAll(nodes);
        roundTrips.keySet().retainAll(nodes);
    }

    /** Returns all reports in the order of the node ids. */
    public Collection<Report> reports() {
        return Collections.unmodifiableCollection(reports.values());
    }

    public Optional<Report> reportOf(NodeId node) {
        return Optional.ofNullable(reports.get(node));
    }

    public Optional<NodeFacts> factsOf(NodeId node) {
        return reportOf(node).map(Report::facts);
    }

    public Optional<RoundTrip> roundTripTo(NodeId node) {
        return Optional.ofNullable(roundTrips.get(node));
    }

    /** Returns true unless the node has reported that its disk has failed or stalled. */
    public boolean canWrite(NodeId node) {
        return factsOf(node).filter(facts -> facts.disk() != DiskState.WORKS).isEmpty();
    }
}
