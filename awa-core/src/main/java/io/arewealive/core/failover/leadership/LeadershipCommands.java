package io.arewealive.core.failover.leadership;

import io.arewealive.core.consensus.state.ClusterEventDraft;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.rules.Candidate;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.LeadershipDecision;
import io.arewealive.event.EventType;
import io.arewealive.failover.LeadershipStatus;
import io.arewealive.internal.LeaderChanges;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Converts the writes that the leadership rules request into commands. Each command is a single log entry, and includes
 * the event that reports the write.
 */
public final class LeadershipCommands {

    private LeadershipCommands() {}

    /** Returns the command for a write. */
    public static Command command(LeadershipDecision.Write write) {
        if (write instanceof LeadershipDecision.Claim claim) {
            return claim(claim);
        } else if (write instanceof LeadershipDecision.ClaimEach each) {
            return new Command.WriteEach(
                    each.claims().stream().map(LeadershipCommands::claim).toList());
        } else if (write instanceof LeadershipDecision.Renew renew) {
            return together(
                    renew.leases().stream().<KvWrite>map(KvWrite.Renew::new).toList());
        } else if (write instanceof LeadershipDecision.Release release) {
            return release(release);
        } else if (write instanceof LeadershipDecision.ChangeLease change) {
            return new Command.ChangeLease(
                    LeadershipRecords.HOLDERS.key(change.name()),
                    change.revision(),
                    change.lease().toMillis());
        } else if (write instanceof LeadershipDecision.Update update) {
            return new Command.Write(update(update.name(), update.held()));
        } else if (write instanceof LeadershipDecision.Enter enter) {
            return together(enter.candidacies().entrySet().stream()
                    .<KvWrite>map(each -> new KvWrite.Set(
                            candidateKey(each.getKey(), each.getValue()),
                            LeadershipRecords.CANDIDATES.write(each.getValue()),
                            0))
                    .toList());
        } else if (write instanceof LeadershipDecision.Withdraw withdraw) {
            return together(withdraw.candidacies().entrySet().stream()
                    .<KvWrite>map(each -> new KvWrite.Unset(candidateKey(each.getKey(), each.getValue())))
                    .toList());
        }
        throw new AssertionError("unhandled " + write);
    }

    private static Command together(List<KvWrite> writes) {
        return new Command.Write(writes.size() == 1 ? writes.get(0) : new KvWrite.All(writes));
    }

    private static String candidateKey(String leadership, Candidate candidate) {
        return LeadershipRecords.CANDIDATES.key(LeadershipRecords.candidate(leadership, candidate.node()));
    }

    private static Command release(LeadershipDecision.Release release) {
        KvWrite revoke = new KvWrite.Revoke(release.lease());
        return new Command.Write(release.last()
                .<KvWrite>map(last -> new KvWrite.All(List.of(update(release.name(), last), revoke)))
                .orElse(revoke));
    }

    private static KvWrite update(String name, HeldLease held) {
        return new KvWrite.SetAtRevision(
                LeadershipRecords.HOLDERS.key(name),
                held.revision(),
                LeadershipRecords.HOLDERS.write(held.holder()),
                held.lease());
    }

    private static Command.WriteAndPublish claim(LeadershipDecision.Claim claim) {
        String key = LeadershipRecords.HOLDERS.key(claim.name());
        KvValue holder = LeadershipRecords.HOLDERS.write(claim.holder());
        String leader = claim.holder().name();
        String before = claim.holder().before().orElse("");
        boolean master = claim.name().equals(LeadershipStatus.MASTER);
        long revision = claim.left().map(HeldLease::revision).orElse(0L);
        List<KvWrite> writes = new ArrayList<>();
        writes.add(new KvWrite.Grant(claim.lease()));
        writes.add(new KvWrite.SetAtRevision(key, revision, holder, KvWrite.NEW_LEASE));
        claim.left().ifPresent(left -> writes.add(new KvWrite.Revoke(left.lease())));
        return new Command.WriteAndPublish(
                new KvWrite.All(writes),
                List.of(new ClusterEventDraft(
                        master ? EventType.MASTER : EventType.LEADERSHIP,
                        Severity.INFO,
                        claim.name(),
                        LeaderChanges.describe(claim.name(), leader, before),
                        Map.of(
                                "leader",
                                leader,
                                "before",
                                before,
                                "why",
                                String.join("; ", claim.holder().why())))));
    }
}
