package io.arewealive.core.failover.leadership.rules;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Keeps this node's candidate records up to date. */
final class Candidacies {

    private static final int MAX_PER_WRITE = 200;

    private final LeadershipWrites writes;
    private final Set<String> writing = new HashSet<>();
    private final SortedMap<String, Candidate> entering = new TreeMap<>();
    private final SortedMap<String, Candidate> withdrawing = new TreeMap<>();

    Candidacies(LeadershipWrites writes) {
        this.writes = writes;
    }

    /**
     * Creates, updates or deletes a candidate record if it is out of date. The write may be deferred until
     * {@link #flush}.
     */
    void update(
            LocalCandidate candidate,
            TaskFailures failures,
            FailingTasks failing,
            ClusterSnapshot snapshot,
            long nowNanos) {
        if (!snapshot.complete() || !snapshot.quorum() || writing.contains(candidate.name())) {
            return;
        }
        Optional<Candidate> written = findRecord(candidate, snapshot);
        String failure = failures.of(candidate);
        String formerFailure = failures.formerOf(candidate);
        boolean isShown = !failure.isEmpty() || !formerFailure.isEmpty();
        var wanted = new Candidate(
                snapshot.self(),
                snapshot.name(),
                candidate.priority(),
                candidate.hasWork(),
                candidate.group(),
                failure,
                formerFailure,
                isShown && !failing.contains(candidate.name()),
                candidate.hooks());
        if (candidate.isEntered() && !written.equals(Optional.of(wanted))) {
            writing.add(candidate.name());
            entering.put(candidate.name(), wanted);
        } else if (!candidate.isEntered() && written.isPresent()) {
            writing.add(candidate.name());
            withdrawing.put(candidate.name(), written.get());
        }
        if (entering.size() + withdrawing.size() == MAX_PER_WRITE) {
            flush(nowNanos);
        }
    }

    /** Reports that the write for these leaderships has an outcome, so that their records may be written again. */
    void written(Set<String> names) {
        names.forEach(writing::remove);
    }

    void flush(long nowNanos) {
        if (!entering.isEmpty()) {
            writes.add(
                    new LeadershipDecision.Enter(
                            writes.nextNumber(), LeadershipWrites.TIMEOUT, new TreeMap<>(entering)),
                    nowNanos);
            entering.clear();
        }
        if (!withdrawing.isEmpty()) {
            writes.add(
                    new LeadershipDecision.Withdraw(
                            writes.nextNumber(), LeadershipWrites.TIMEOUT, new TreeMap<>(withdrawing)),
                    nowNanos);
            withdrawing.clear();
        }
    }

    boolean isBeingWritten(String name) {
        return writing.contains(name);
    }

    /** Returns true if the candidate has no record, and no write for it is pending. */
    boolean isWithdrawn(LocalCandidate candidate, ClusterSnapshot snapshot) {
        return findRecord(candidate, snapshot).isEmpty() && !writing.contains(candidate.name());
    }

    private static Optional<Candidate> findRecord(LocalCandidate candidate, ClusterSnapshot snapshot) {
        for (Candidate each : snapshot.leadershipState(candidate.name()).candidates()) {
            if (each.node().equals(snapshot.self())) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }
}
