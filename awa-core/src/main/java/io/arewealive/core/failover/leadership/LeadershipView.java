package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.leadership.rules.Succession;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.Failover;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.node.NodeId;
import io.arewealive.status.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * The status of leaderships according to the replicated records. It is also available on nodes that are not candidates.
 *
 * <p>Candidates are matched with the node table by id, and listed under their current names. The record of a deleted
 * node is ignored, so that another node with the same name is not mistaken for a candidate.
 */
public final class LeadershipView {

    private final SortedMap<String, LeadershipState> states;
    private final Map<NodeId, ObservedNode> nodes;

    /** Why the current leaders are unknown; empty if the records show them. */
    private final Optional<String> whyUnknown;

    private LeadershipView(RecordSnapshot records, ClusterStatus status, Optional<String> whyUnknown) {
        this.states = LeadershipStates.of(records).leaderships();
        this.nodes = ObservedNodes.of(status);
        this.whyUnknown = whyUnknown;
    }

    /**
     * Returns the status according to these records. Without a quorum it names no leader, because another node may have
     * taken over.
     */
    public static LeadershipView of(RecordSnapshot records, ClusterStatus status) {
        return new LeadershipView(records, status, status.quorum() ? Optional.empty() : Optional.of("no quorum"));
    }

    /**
     * Returns the status while the records cannot be updated. It names no leader, because the stored leases may have
     * expired.
     */
    public static LeadershipView ofOutdated(RecordSnapshot records, ClusterStatus status) {
        return new LeadershipView(records, status, Optional.of("unknown, because this node's view cannot be updated"));
    }

    /** Returns the status with the last known leaders, whether or not there is a quorum. */
    public static LeadershipView lastKnown(RecordSnapshot records, ClusterStatus status) {
        return new LeadershipView(records, status, Optional.empty());
    }

    /** Returns the status of the leaderships whose names begin with a prefix, sorted by name. */
    public List<LeadershipStatus> withPrefix(String prefix) {
        return states.entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix) && Failover.isName(each.getKey()))
                .flatMap(each -> status(each.getKey(), each.getValue()).stream())
                .toList();
    }

    /** Returns the status of all leaderships including the node that would take over next, sorted by name. */
    public List<LeadershipStatus> withNext() {
        Map<String, String> next = Succession.next(states, nodes);
        return withPrefix("").stream()
                .map(each -> each.withNext(Optional.ofNullable(next.get(each.name()))))
                .toList();
    }

    private Optional<LeadershipStatus> status(String name, LeadershipState state) {
        List<String> candidates = state.candidates().stream()
                .flatMap(each -> Stream.ofNullable(nodes.get(each.node())))
                .map(ObservedNode::name)
                .sorted()
                .toList();
        if (state.held().isEmpty() && state.problem().isEmpty() && candidates.isEmpty()) {
            return Optional.empty();
        }
        Optional<HeldLease> held = whyUnknown.isEmpty() ? state.held() : Optional.empty();
        return Optional.of(new LeadershipStatus(
                name,
                held.map(each -> each.holder().name()),
                held.map(each -> OptionalLong.of(each.lease())).orElse(OptionalLong.empty()),
                held.map(each -> each.holder().since()),
                candidates,
                held.map(each -> each.holder().why()).orElse(List.of()),
                whyUnknown.map(why -> why + last(state)).or(state::problem),
                Optional.empty()));
    }

    private static String last(LeadershipState state) {
        return state.held()
                .map(each -> "; the last known leader is " + each.holder().name())
                .orElse("");
    }
}
