package io.arewealive.core.failover.rules;

import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps the records of this node's candidacies up to date. */
final class Candidacies {

    private static final int MAX_PER_WRITE = 200;

    private final LeadershipWrites writes;
    private final SortedMap<String, Candidate> entering = new TreeMap<>();
    private final SortedMap<String, Candidate> withdrawing = new TreeMap<>();

    Candidacies(LeadershipWrites writes) {
        this.writes = writes;
    }

    /** Creates, updates or deletes a record. The write may wait for {@link #flush}. */
    void update(HeldLeadership leadership, TaskFailures failures, ClusterSnapshot snapshot, long nowNanos) {
        if (!snapshot.complete() || !snapshot.quorum() || leadership.isWritingCandidacy) {
            return;
        }
        Optional<Candidate> written = findRecord(leadership, snapshot);
        var wanted = new Candidate(
                snapshot.self(),
                snapshot.name(),
                leadership.priority,
                leadership.hasWork,
                leadership.group,
                failures.of(leadership),
                failures.formerOf(leadership));
        if (leadership.isCandidate && !written.equals(Optional.of(wanted))) {
            leadership.isWritingCandidacy = true;
            entering.put(leadership.name, wanted);
        } else if (!leadership.isCandidate && written.isPresent()) {
            leadership.isWritingCandidacy = true;
            withdrawing.put(leadership.name, written.get());
        }
        if (entering.size() + withdrawing.size() == MAX_PER_WRITE) {
            flush(nowNanos);
        }
    }

    void flush(long nowNanos) {
        if (!entering.isEmpty()) {
            writes.add(
                    new Decision.Enter(writes.nextNumber(), LeadershipWrites.TIMEOUT, new TreeMap<>(entering)),
                    nowNanos);
            entering.clear();
        }
        if (!withdrawing.isEmpty()) {
            writes.add(
                    new Decision.Withdraw(writes.nextNumber(), LeadershipWrites.TIMEOUT, new TreeMap<>(withdrawing)),
                    nowNanos);
            withdrawing.clear();
        }
    }

    /** Returns whether there is no record, and none is being written. */
    static boolean isWithdrawn(HeldLeadership leadership, ClusterSnapshot snapshot) {
        return findRecord(leadership, snapshot).isEmpty() && !leadership.isWritingCandidacy;
    }

    private static Optional<Candidate> findRecord(HeldLeadership leadership, ClusterSnapshot snapshot) {
        for (Candidate each : snapshot.leadershipState(leadership.name).candidates()) {
            if (each.node().equals(snapshot.self())) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
