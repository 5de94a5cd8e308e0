package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A frozen leadership: its holder keeps it without a quorum, and no other node takes it over merely because time has passed. */
@Tag("R16")
class FrozenTest {

    private static final NodeId SELF = new NodeId(new UUID(0, 1));
    private static final NodeId OTHER = new NodeId(new UUID(0, 2));

    private final LeadershipRules leaderships = new LeadershipRules(1, "", new LeaseTiming(Duration.ofSeconds(3)));
    private Optional<HeldLease> held = Optional.empty();

    @BeforeEach
    void enter() {
        leaderships.enter("db", 0, false);
        leaderships.setExternalStop("db", () -> "seal", Duration.ofSeconds(11));
        leaderships.freeze("db", true);
    }

    @Test
    void holderLeadsWithoutQuorumUntilItsLeaseIsRevoked() {
        LeadershipDecision.Claim claim =
                decisions(LeadershipDecision.Claim.class, Duration.ZERO, true).get(0);
        assertEquals(KvWrite.MAX_LEASE, claim.lease());
        leaderships.written(claim.number(), new Outcome.Done(new CommandId(new UUID(9, 9)), 1, 7, false, 1), 0);
        held = Optional.of(new HeldLease(claim.holder(), 7, 1));
        assertEquals(
                1, decisions(LeadershipDecision.Lead.class, Duration.ZERO, true).size());

        for (int hours = 1; hours < 100; hours++) {
            assertEquals(List.of(), decisions(LeadershipDecision.Stop.class, Duration.ofHours(hours), false));
        }

        held = Optional.empty();
        assertEquals(
                1,
                decisions(LeadershipDecision.Stop.class, Duration.ofHours(100), true)
                        .size());
    }

    @Test
    void candidateRenewsLeaseOfUnavailableHolder() {
        var holder =
                new LeaderRecord(OTHER, "db-2", 1, "its", Instant.EPOCH, Optional.empty(), List.of(), Optional.empty());
        held = Optional.of(new HeldLease(holder, 11, 1));
        int renewals = 0;
        for (int minutes = 0; minutes <= 24 * 60; minutes += 10) {
            renewals += decisions(LeadershipDecision.Renew.class, Duration.ofMinutes(minutes), true)
                    .size();
        }

        assertEquals(24, renewals);
    }

    private <T extends LeadershipDecision> List<T> decisions(Class<T> type, Duration time, boolean quorum) {
        var state = new LeadershipState(
                held, List.of(new Candidate(SELF, "db-1", 0, false, "", "", "")), Optional.empty(), Optional.empty());
        var snapshot = new ClusterSnapshot(
                SELF,
                "db-1",
                true,
                new TreeMap<>(Map.of("db", state)),
                Map.of(SELF, new ObservedNode("db-1", true, false, false, false, Fitness.UNKNOWN)),
                quorum);
        return leaderships.decide(snapshot, time.toNanos(), Instant.EPOCH).stream()
                .filter(type::isInstance)
                .map(type::cast)
                .toList();
    }
}
