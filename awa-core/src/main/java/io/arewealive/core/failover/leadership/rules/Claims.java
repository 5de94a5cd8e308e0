package io.arewealive.core.failover.leadership.rules;

import io.arewealive.core.base.values.Batches;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.rules.HeldLeadership.Stage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Sends the claims of one evaluation, and keeps a mass election from overloading the log. Many claims share one write.
 * Such a write has no outcome for each claim, so the winner finds its lease in the holder record, and renews it before
 * it leads.
 */
final class Claims {

    /** Up to this many claims are sent one by one, which saves the renewal. */
    static final int MAX_SINGLE = 16;

    /** Further claims wait, because their leases could expire before this node has renewed them. */
    static final int MAX_OPEN = 128;

    /** Limits the size of a shared write. A claim lists one reason for each candidate. */
    private static final int MAX_REASONS_PER_WRITE = 1_024;

    private final LeadershipWrites writes;
    private final List<LeadershipDecision.Claim> due = new ArrayList<>();
    private boolean hasCounted;
    private int open;
    private int vacancies;

    Claims(LeadershipWrites writes) {
        this.writes = writes;
    }

    /**
     * Returns the number of vacant leaderships. They and the open claims are counted once in each evaluation that finds a
     * vacancy.
     */
    int countVacancies(Collection<HeldLeadership> leaderships, ClusterSnapshot snapshot) {
        if (hasCounted) {
            return vacancies;
        }
        hasCounted = true;
        vacancies = 0;
        open = 0;
        for (HeldLeadership each : leaderships) {
            boolean isUnconfirmed =
                    each.stage() == Stage.HOLDING && !each.lease().isConfirmed();
            open += each.stage() == Stage.CLAIMING || isUnconfirmed ? 1 : 0;
            vacancies += each.stage() == Stage.WAITING
                            && snapshot.leadershipState(each.name).held().isEmpty()
                    ? 1
                    : 0;
        }
        return vacancies;
    }

    boolean areMany() {
        return writes.areMany() || open + due.size() >= MAX_OPEN;
    }

    void add(LeadershipDecision.Claim claim) {
        due.add(claim);
    }

    /** Sends the claims that were added. Called at the end of each evaluation. */
    void flush(long nowNanos) {
        if (due.size() <= MAX_SINGLE) {
            due.forEach(claim -> writes.add(claim, nowNanos));
        } else {
            int reasons = due.stream()
                    .mapToInt(claim -> claim.holder().why().size())
                    .max()
                    .orElse(0);
            int size =
                    Math.max(1, Math.min(Command.WriteEach.MAX_WRITES, MAX_REASONS_PER_WRITE / Math.max(1, reasons)));
            for (List<LeadershipDecision.Claim> shared : Batches.of(due, size)) {
                writes.add(
                        new LeadershipDecision.ClaimEach(
                                writes.nextNumber(), shared.get(0).timeout(), shared),
                        nowNanos);
            }
        }
        due.clear();

        hasCounted = false;
    }
}
