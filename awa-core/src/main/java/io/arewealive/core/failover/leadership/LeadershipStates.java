package io.arewealive.core.failover.leadership;

import io.arewealive.core.base.values.PersistentMap;
import io.arewealive.core.consensus.step.NodeSnapshot;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.PreviousHolder;
import io.arewealive.core.failover.leadership.rules.LeaderRecord;
import io.arewealive.core.failover.leadership.rules.LeadershipEnd;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.records.RecordSnapshot.Replaced;
import io.arewealive.core.records.StoredRecord;
import io.arewealive.kv.KvChange;
import io.arewealive.kv.KvKeys;
import io.arewealive.status.ClusterStatus;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;

/** The leaderships according to the replicated records. Immutable. */
public final class LeadershipStates {

    private final PersistentMap<StoredRecord<LeaderRecord>> holders;
    private final PersistentMap<StoredRecord<Candidate>> candidates;
    private final PersistentMap<Replaced> previousHolders;
    private final PersistentMap<LeadershipState> leaderships;

    private LeadershipStates() {
        holders = PersistentMap.empty();
        candidates = PersistentMap.empty();
        previousHolders = PersistentMap.empty();
        leaderships = PersistentMap.empty();
    }

    private LeadershipStates(RecordSnapshot records, LeadershipStates before) {
        holders = records.all(LeadershipRecords.HOLDERS);
        candidates = records.all(LeadershipRecords.CANDIDATES);
        previousHolders = records.previousHolders();
        Set<String> changed = new TreeSet<>(holders.differences(before.holders));
        candidates.differences(before.candidates).forEach(name -> changed.add(LeadershipRecords.leadershipOf(name)));
        previousHolders
                .differences(before.previousHolders)
                .forEach(key -> LeadershipRecords.HOLDERS.nameIn(key).ifPresent(changed::add));
        leaderships = before.leaderships.with(changed, this::read);
    }

    /**
     * Returns the state of each leadership, keyed by name. Returns the same object as for the previous records if no
     * leadership has changed.
     */
    public SortedMap<String, LeadershipState> leaderships() {
        return leaderships;
    }

    /** Returns the states in these records. */
    public static LeadershipStates of(RecordSnapshot records) {
        return records.updated(
                LeadershipStates.class,
                before -> new LeadershipStates(records, before.orElseGet(LeadershipStates::new)));
    }

    /** Returns the snapshot that the leadership rules evaluate. */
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

    private Optional<LeadershipState> read(String name) {
        Optional<StoredRecord<LeaderRecord>> holder = Optional.ofNullable(holders.get(name));
        var state = new LeadershipState(
                holder.flatMap(LeadershipStates::lease),
                candidates.withPrefix(name + "/").values().stream()
                        .flatMap(stored -> stored.record().stream())
                        .toList(),
                Optional.ofNullable(previousHolders.get(LeadershipRecords.HOLDERS.key(name)))
                        .flatMap(each -> previous(name, each)),
                holder.flatMap(StoredRecord::problemOfLeased));
        return state.equals(LeadershipState.UNKNOWN) ? Optional.empty() : Optional.of(state);
    }

    private static Optional<HeldLease> lease(StoredRecord<LeaderRecord> stored) {
        if (stored.lease() == 0) {
            return Optional.empty();
        }
        return stored.record().map(holder -> new HeldLease(holder, stored.lease(), stored.revision()));
    }

    private static Optional<PreviousHolder> previous(String leadership, Replaced replaced) {
        return LeadershipRecords.HOLDERS
                .find(leadership, replaced.entry().value())
                .map(holder -> previous(holder, replaced.change()));
    }

    private static PreviousHolder previous(LeaderRecord holder, KvChange change) {
        LeadershipEnd end = end(holder, change);
        String reason = switch (end) {
            case RELEASED -> holder.end().orElse(end.text());
            case REVOKED -> end.text() + " by " + change.author();
            case LEASE_EXPIRED, PROCESS_ENDED -> end.text();
        };
        return new PreviousHolder(holder.node(), holder.name(), end, reason);
    }

    /**
     * Infers how a holder lost its leadership from the change that replaced or deleted the holder record. If another
     * node made the change, the holder's process has exited: a node changes another node's holder record only after
     * such an exit.
     */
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
