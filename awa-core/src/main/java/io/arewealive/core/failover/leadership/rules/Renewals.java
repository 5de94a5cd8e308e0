package io.arewealive.core.failover.leadership.rules;

import io.arewealive.command.Outcome;
import io.arewealive.core.base.values.Batches;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.RenewedLease;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Renews the leases of this node's leaderships, with as few writes as possible. */
final class Renewals {

    private static final int MAX_LEASES_PER_WRITE = 500;

    private final LeadershipWrites writes;
    private final Collection<HeldLeadership> leaderships;
    private final Set<HeldLeadership> due = new LinkedHashSet<>();

    /** The leaderships whose shared renewal has just been refused. */
    private final Set<HeldLeadership> refused = new LinkedHashSet<>();

    /** Creates the renewals for a live view of all leaderships. */
    Renewals(LeadershipWrites writes, Collection<HeldLeadership> leaderships) {
        this.writes = writes;
        this.leaderships = leaderships;
    }

    void add(HeldLeadership leadership) {
        due.add(leadership);
    }

    /**
     * Sends the renewals that were added. If there are many leaderships, it also renews the leases that will be due
     * soon. Renewing them together is cheaper, because each renewal costs a write and an evaluation of all leaderships.
     */
    void flush(LeaseTiming timing, long nowNanos) {
        if (!due.isEmpty() && leaderships.size() > LeadershipWrites.FEW) {
            leaderships.stream()
                    .filter(each ->
                            each.isKept(nowNanos) && each.lease().isRenewalDue(nowNanos + each.renewalNanos() / 2))
                    .forEach(due::add);
        }
        send(List.copyOf(due), timing, nowNanos);
        due.clear();
    }

    /**
     * Handles the outcome of a renewal. The refusal of a batch does not say which lease is gone; see
     * {@link #repeatRefused}.
     */
    void answered(LeadershipDecision.Renew renew, RenewedLease.Ticket ticket, Outcome outcome, long nowNanos) {
        Set<Long> leases = new HashSet<>(renew.leases());
        boolean isAmbiguous = leases.size() > 1 && outcome instanceof Outcome.Refused;
        for (HeldLeadership leadership : leaderships) {
            if (leadership.isKept(nowNanos) && leases.contains(leadership.token())) {
                if (isAmbiguous) {
                    refused.add(leadership);
                } else {
                    leadership.lease().answered(ticket, outcome);
                }
            }
        }
    }

    /**
     * Repeats the renewals of a refused batch. If the records show which leases are gone, the others stay together, because
     * hundreds of single renewals would take so long that more leases expire. Otherwise each is renewed separately.
     */
    void repeatRefused(ClusterSnapshot snapshot, LeaseTiming timing, long nowNanos) {
        List<HeldLeadership> recorded = refused.stream()
                .filter(each ->
                        each.isHeldBy(snapshot.leadershipState(each.name).held()))
                .toList();
        if (recorded.size() < refused.size()) {
            recorded.forEach(refused::remove);
            send(recorded, timing, nowNanos);
        }
        refused.forEach(each -> send(List.of(each), timing, nowNanos));
        refused.clear();
    }

    private void send(List<HeldLeadership> renewed, LeaseTiming timing, long nowNanos) {
        renewed.forEach(leadership -> leadership.lease().requestSent(nowNanos));
        for (List<HeldLeadership> batch : Batches.of(renewed, MAX_LEASES_PER_WRITE)) {
            List<Long> leases = batch.stream().map(HeldLeadership::token).toList();
            writes.add(new LeadershipDecision.Renew(writes.nextNumber(), timing.tenure(), leases), nowNanos);
        }
    }
}
