package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.rules.Candidate;
import io.arewealive.core.failover.rules.ClusterSnapshot;
import io.arewealive.core.failover.rules.ClusterSnapshot.FormerHolder;
import io.arewealive.core.failover.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.rules.LeaderRecord;
import io.arewealive.core.failover.rules.LeadershipEnd;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordSnapshot.Replaced;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.status.ClusterStatus;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The leaderships according to the replicated records. Immutable.
 *
 * @param leaderships the holder, the candidates and the former holder of each leadership, by its name
 */
public record LeadershipStates(SortedMap<String, LeadershipState> leaderships) {

    /** Returns the states in these records. */
    public static LeadershipStates of(RecordSnapshot records) {
        return records.derived(LeadershipStates.class, LeadershipStates::read);
    }

    /** Returns the input of the rules. */
    public static ClusterSnapshot snapshot(RecordSnapshot records, NodeSnapshot node) {
        ClusterStatus status = node.status();
        return new ClusterSnapshot(
                status.viewerId(),
                status.viewer(),
                records.isComplete(),
                of(records).leaderships(),
                ObservedNodes.of(status),
                node.joined() && status.quorum());
    }

    private static LeadershipStates read(RecordSnapshot records) {
        SortedMap<String, StoredRecord<LeaderRecord>> holders = records.all(LeadershipRecords.HOLDERS);
        SortedMap<String, Replaced> former = records.replaced(LeadershipRecords.HOLDERS);
        SortedMap<String, List<Candidate>> candidates = candidates(records);
        Set<String> names = new TreeSet<>(holders.keySet());
        names.addAll(former.keySet());
        names.addAll(candidates.keySet());
        SortedMap<String, LeadershipState> states = new TreeMap<>();
        for (String name : names) {
            Optional<StoredRecord<LeaderRecord>> holder = Optional.ofNullable(holders.get(name));
            states.put(
                    name,
                    new LeadershipState(
                            holder.flatMap(LeadershipStates::lease),
                            candidates.getOrDefault(name, List.of()),
                            Optional.ofNullable(former.get(name)).flatMap(each -> former(name, each)),
                            holder.flatMap(StoredRecord::problemOfLeased)));
        }
        return new LeadershipStates(Collections.unmodifiableSortedMap(states));
    }

    private static Optional<HeldLease> lease(StoredRecord<LeaderRecord> stored) {
        return stored.record()
                .filter(holder -> stored.lease() != 0)
                .map(holder -> new HeldLease(holder, stored.lease(), stored.revision()));
    }

    /** Returns the readable candidates of each leadership, sorted by their ids. */
    private static SortedMap<String, List<Candidate>> candidates(RecordSnapshot records) {
        SortedMap<String, List<Candidate>> all = new TreeMap<>();
        records.all(LeadershipRecords.CANDIDATES)
                .forEach((name, stored) -> stored.record()
                        .ifPresent(candidate -> all.computeIfAbsent(
                                        LeadershipRecords.leadershipOf(name), unused -> new ArrayList<>())
                                .add(candidate)));
        return all;
    }

    private static Optional<FormerHolder> former(String leadership, Replaced replaced) {
        return LeadershipRecords.HOLDERS
                .find(leadership, replaced.entry().value())
                .map(holder -> former(holder, replaced.change()));
    }

    private static FormerHolder former(LeaderRecord holder, KvChange change) {
        LeadershipEnd end = end(holder, change);
        String reason = switch (end) {
            case RELEASED -> holder.end().orElse(end.text());
            case REVOKED -> end.text() + " by " + change.author();
            case LEASE_EXPIRED, PROCESS_ENDED -> end.text();
        };
        return new FormerHolder(holder.node(), holder.name(), end, reason);
    }

    /** Other nodes replace or delete the record of a holder only after its process has ended. */
    private static LeadershipEnd end(LeaderRecord holder, KvChange change) {
        if (change.value().isPresent()) {
            return LeadershipEnd.PROCESS_ENDED;
        }
        if (change.cause() == KvChange.Cause.LEASE_EXPIRED) {
            return LeadershipEnd.LEASE_EXPIRED;
        }
        if (change.author().equals(KvKeys.ownAuthor(holder.name()))) {
            return LeadershipEnd.RELEASED;
        }
        return KvKeys.isOwnAuthor(change.author()) ? LeadershipEnd.PROCESS_ENDED : LeadershipEnd.REVOKED;
    }
}
