package io.arewealive.core.failover.leadership;

import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.Succession;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.Failover;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.status.ClusterStatus;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeSet;

/**
 * The status of leaderships according to the replicated records, also on nodes that do not participate.
 *
 * @param states the holder and the candidates of each leadership, by its name
 * @param leaderships the status of all leaderships, sorted by name
 */
public record LeadershipView(SortedMap<String, LeadershipState> states, List<LeadershipStatus> leaderships) {

    /** The status with and without a quorum. */
    private record Both(LeadershipView withQuorum, LeadershipView withoutQuorum) {}

    /**
     * Returns the status according to these records.
     *
     * @param quorum whether there is a quorum. Without one, another node may have taken over without this node's knowledge
     */
    public static LeadershipView of(RecordSnapshot records, boolean quorum) {
        Both both = records.derived(
                Both.class, all -> new Both(read(all, Optional.empty()), read(all, Optional.of("no quorum"))));
        return quorum ? both.withQuorum() : both.withoutQuorum();
    }

    /** Returns the status while the records cannot be updated. The leases of the stored leaders may have expired. */
    public static LeadershipView ofOutdated(RecordSnapshot records) {
        return read(records, Optional.of("unknown, because this node's view cannot be updated"));
    }

    /** @param whyUnknown why the current leaders are unknown; empty if the records show them */
    private static LeadershipView read(RecordSnapshot records, Optional<String> whyUnknown) {
        LeadershipStates states = LeadershipStates.of(records);
        return new LeadershipView(
                states.leaderships(),
                states.leaderships().entrySet().stream()
                        .filter(each -> Failover.isName(each.getKey()) && isCurrent(each.getValue()))
                        .map(each -> status(each.getKey(), each.getValue(), whyUnknown))
                        .toList());
    }

    private static boolean isCurrent(LeadershipState state) {
        return state.held().isPresent()
                || state.problem().isPresent()
                || !state.candidates().isEmpty();
    }

    /** Returns the leaderships including the node that would take over next. */
    public List<LeadershipStatus> withNext(ClusterStatus status) {
        Map<String, String> next = Succession.next(states, ObservedNodes.of(status));
        return leaderships.stream()
                .map(each -> each.withNext(Optional.ofNullable(next.get(each.name()))))
                .toList();
    }

    private static LeadershipStatus status(String name, LeadershipState state, Optional<String> whyUnknown) {
        Optional<HeldLease> held = whyUnknown.isEmpty() ? state.held() : Optional.empty();
        var candidates = new TreeSet<String>();
        state.candidates().stream().map(Candidate::name).forEach(candidates::add);
        return new LeadershipStatus(
                name,
                held.map(each -> each.holder().name()),
                held.map(each -> OptionalLong.of(each.lease())).orElse(OptionalLong.empty()),
                held.map(each -> each.holder().since()),
                List.copyOf(candidates),
                held.map(each -> each.holder().why()).orElse(List.of()),
                whyUnknown.map(why -> why + last(state)).or(state::problem));
    }

    private static String last(LeadershipState state) {
        return state.held()
                .map(each -> "; the last known leader is " + each.holder().name())
                .orElse("");
    }
}
