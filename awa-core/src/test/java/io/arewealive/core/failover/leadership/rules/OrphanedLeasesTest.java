package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.HeldLease;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.LeadershipState;
import io.arewealive.core.failover.leadership.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("C2")
class OrphanedLeasesTest {

    private static final NodeId SELF = new NodeId(new UUID(0, 1));
    private static final NodeId OTHER = new NodeId(new UUID(0, 2));
    private static final NodeId THIRD = new NodeId(new UUID(0, 3));
    private static final long CANDIDATE_DELAY = Duration.ofMillis(300).toNanos();

    private final LeadershipRules leaderships = new LeadershipRules(7, "ours", new LeaseTiming(Duration.ofSeconds(3)));

    @Test
    void releasesAllLeasesOfEndedProcessOnce() {
        ClusterSnapshot snapshot =
                snapshotOf(Map.of("a", held("theirs", 11), "b", held("another", 12), "c", held("theirs", 13)));
        assertEquals(List.of(), released(snapshot));

        leaderships.processEnded("theirs");

        assertEquals(List.of(11L, 13L), released(snapshot));
        assertEquals(List.of(), released(snapshot));
    }

    @Test
    void releasesLeaseThatWasGrantedAfterProcessEnded() {
        leaderships.processEnded("theirs");
        assertEquals(List.of(), released(snapshotOf(Map.of())));

        assertEquals(List.of(11L), released(snapshotOf(Map.of("a", held("theirs", 11)))));
    }

    @Test
    void ignoresEndOfOwnProcessAndOfProcessesWithoutGuard() {
        leaderships.processEnded("ours");
        leaderships.processEnded("");

        assertEquals(List.of(), released(snapshotOf(Map.of("a", held("ours", 11), "b", held("", 12)))));
    }

    @Test
    void nextCandidateReleasesAndClaimsInOneWrite() {
        leaderships.enter("a", 0, false);
        HeldLease left = held("theirs", 11);
        ClusterSnapshot snapshot = snapshotOf("a", left, SELF, OTHER);
        assertEquals(Optional.empty(), claimed(snapshot, 0));

        leaderships.processEnded("theirs");

        LeadershipDecision.Claim claim = claimed(snapshot, 0).orElseThrow();
        assertEquals(Optional.of(left), claim.left());
        assertEquals(Optional.of("db-2"), claim.holder().before());
        assertEquals("db-2 held it: its process ended", claim.holder().why().get(0));
        assertEquals(List.of(), released(snapshot));

        leaderships.written(claim.number(), new Outcome.NoQuorum(new CommandId(new UUID(9, 9)), "nobody there"), 1);
        assertEquals(Optional.empty(), claimed(snapshot, 1), "not repeated, because the lease also expires by itself");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void waitsForCandidatesThatComeFirst(boolean isCandidate) {
        if (isCandidate) {
            leaderships.enter("a", -1, false);
        }
        ClusterSnapshot snapshot = isCandidate
                ? snapshotOf("a", held("theirs", 11), SELF, THIRD)
                : snapshotOf("a", held("theirs", 11), THIRD);
        leaderships.processEnded("theirs");

        assertEquals(Optional.empty(), claimed(snapshot, 0));
        assertEquals(List.of(), released(snapshot));
        assertEquals(CANDIDATE_DELAY, leaderships.deadlineNanos());

        assertEquals(
                isCandidate ? List.of(LeadershipDecision.Claim.class) : List.of(LeadershipDecision.Release.class),
                leaderships.decide(snapshot, CANDIDATE_DELAY, Instant.EPOCH).stream()
                        .map(LeadershipDecision::getClass)
                        .toList());
        assertEquals(List.of(), released(snapshot), "it has been released already");
    }

    private Optional<LeadershipDecision.Claim> claimed(ClusterSnapshot snapshot, long nanos) {
        return leaderships.decide(snapshot, nanos, Instant.EPOCH).stream()
                .filter(LeadershipDecision.Claim.class::isInstance)
                .map(LeadershipDecision.Claim.class::cast)
                .findFirst();
    }

    private List<Long> released(ClusterSnapshot snapshot) {
        return leaderships.decide(snapshot, 0, Instant.EPOCH).stream()
                .filter(LeadershipDecision.Release.class::isInstance)
                .map(decision -> ((LeadershipDecision.Release) decision).lease())
                .toList();
    }

    private static HeldLease held(String exitProofDigest, long lease) {
        return new HeldLease(
                new LeaderRecord(
                        OTHER,
                        "db-2",
                        1,
                        exitProofDigest,
                        Instant.EPOCH,
                        Optional.empty(),
                        List.of(),
                        Optional.empty()),
                lease,
                3);
    }

    /** Returns a snapshot in which this node has a lower priority than the other candidates. */
    private static ClusterSnapshot snapshotOf(String name, HeldLease held, NodeId... candidates) {
        List<Candidate> all = new ArrayList<>();
        Map<NodeId, ObservedNode> nodes = new TreeMap<>();
        for (NodeId each : candidates) {
            all.add(new Candidate(each, "n", each.equals(SELF) ? -1 : 0, false, "", "", ""));
            nodes.put(each, new ObservedNode("n", !each.equals(OTHER), false, false, false, Fitness.UNKNOWN));
        }
        LeadershipState state = new LeadershipState(Optional.of(held), all, Optional.empty(), Optional.empty());
        return new ClusterSnapshot(SELF, "db-1", true, new TreeMap<>(Map.of(name, state)), nodes, true);
    }

    private static ClusterSnapshot snapshotOf(Map<String, HeldLease> held) {
        SortedMap<String, LeadershipState> states = new TreeMap<>();
        held.forEach((name, lease) -> states.put(
                name, new LeadershipState(Optional.of(lease), List.of(), Optional.empty(), Optional.empty())));
        return new ClusterSnapshot(SELF, "db-1", true, states, Map.of(), true);
    }
}
