package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.node.NodeId;
import io.arewealive.status.Fitness;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LeadershipRulesTest {

    private static final NodeId SELF = new NodeId(new UUID(1, 1));

    private final LeadershipRules leaderships = new LeadershipRules(1, "", new LeaseTiming(Duration.ofSeconds(3)));
    private long nowNanos;
    private List<LeadershipDecision> decisions = List.of();

    /** A service becomes a candidate as soon as it has started, which is before its node has joined the cluster. */
    @Test
    @Tag("C1")
    void candidateWaitsForQuorum() {
        assertFalse(leaderships.isWaitingForTurn());
        leaderships.enter("report", 0, false);

        assertEquals(List.of(), decide(false));
        assertTrue(leaderships.isWaitingForTurn());

        assertFalse(decide(true).isEmpty());
    }

    @Test
    void writesWhoseOutcomesAreLostDoNotBlockClaimsForEver() {
        IntStream.range(0, 40).forEach(number -> leaderships.enter("task-" + number, 0, false));
        List<String> first = decisionsAt(Duration.ZERO);

        assertEquals(1, Collections.frequency(first, "ClaimEach"));
        assertEquals(List.of(), decisionsAt(Duration.ofSeconds(30)));
        assertEquals(first, decisionsAt(Duration.ofSeconds(36)));
    }

    /** When the work on this node takes longer to stop than the handover allows, the rules do not wake up repeatedly to wait for it. */
    @Test
    @Tag("C8")
    void renewsLeaseUntilWorkHasStoppedOrHandoverTimesOut() {
        leaderships.enter("report", 0, false);
        leaderships.setOnlyHooks("report", true);
        leaderships.extendHandover("report", Duration.ofSeconds(10));
        LeadershipDecision.Claim claim = (LeadershipDecision.Claim) decide(true).stream()
                .filter(LeadershipDecision.Claim.class::isInstance)
                .findFirst()
                .orElseThrow();
        leaderships.written(claim.number(), done(), 0);
        assertEquals(List.of("Lead"), decisionsAt(Duration.ZERO));

        leaderships.resign("report", Duration.ZERO, 0);
        assertEquals(List.of("Stop"), decisionsAt(Duration.ofMillis(1)));
        for (int seconds = 1; seconds < 10; seconds++) {
            assertEquals(List.of("Renew"), decisionsAt(Duration.ofSeconds(seconds)));
            completeRenewals();
        }
        assertEquals(List.of(), decisionsAt(Duration.ofSeconds(11)));
        assertTrue(leaderships.deadlineNanos() > Duration.ofHours(1).toNanos());

        leaderships.stopped("report", 7, Duration.ofSeconds(12).toNanos());
        assertEquals(List.of(), decisionsAt(Duration.ofSeconds(12)), "the record is already deleted");
        assertEquals(List.of("Claim"), decisionsAt(Duration.ofSeconds(12)));
    }

    /** The task of the other node may have failed and be waiting for its restart. That node is elected again, and not this one. */
    @Test
    @Tag("C10")
    void electsNodeWithoutWorkOnlyIfNoneWithWorkIsOnline() {
        var other = new NodeId(new UUID(1, 2));
        for (boolean hasWork : new boolean[] {true, false}) {
            for (boolean isOnline : new boolean[] {true, false}) {
                var rules = new LeadershipRules(1, "", new LeaseTiming(Duration.ofSeconds(3)));
                rules.enter("report", 0, false);
                var state = new ClusterSnapshot.LeadershipState(
                        Optional.empty(),
                        List.of(
                                new Candidate(SELF, "db-1", 5, false, "", "", ""),
                                new Candidate(other, "db-2", 0, hasWork, "", "", "")),
                        Optional.empty(),
                        Optional.empty());
                var snapshot = new ClusterSnapshot(
                        SELF,
                        "db-1",
                        true,
                        new TreeMap<>(Map.of("report", state)),
                        Map.of(
                                SELF,
                                new ClusterSnapshot.ObservedNode("db-1", true, true, false, false, Fitness.UNKNOWN),
                                other,
                                new ClusterSnapshot.ObservedNode(
                                        "db-2", isOnline, false, false, false, Fitness.UNKNOWN)),
                        true);

                List<LeadershipDecision> first = rules.decide(snapshot, 0, Instant.EPOCH);
                List<LeadershipDecision> later =
                        rules.decide(snapshot, Duration.ofHours(1).toNanos(), Instant.EPOCH);

                boolean claims = Stream.concat(first.stream(), later.stream())
                        .anyMatch(LeadershipDecision.Claim.class::isInstance);
                assertEquals(!(hasWork && isOnline), claims, "has work: " + hasWork + ", is online: " + isOnline);
                assertTrue(claims || rules.isWaitingForTurn(), "it must decide again when the available nodes change");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"false, Renew", "true, Release"})
    void usesClaimWithUnknownOutcomeOnlyIfNoRecoveryFollowed(boolean isRecovered, String expected) {
        leaderships.enter("report", 0, false);
        var claim = (LeadershipDecision.Claim) decide(true).get(1);
        leaderships.written(claim.number(), new Outcome.Unknown(done().commandId(), "no answer"), 0);
        var state = new ClusterSnapshot.LeadershipState(
                Optional.of(new ClusterSnapshot.HeldLease(claim.holder(), 7, 1)),
                List.of(),
                Optional.empty(),
                Optional.empty());
        var snapshot = new ClusterSnapshot(SELF, "db-1", true, new TreeMap<>(Map.of("report", state)), Map.of(), true);

        leaderships.leasesLost(nanos -> isRecovered);
        leaderships.decide(snapshot, 1, Instant.EPOCH);

        assertEquals(
                expected,
                leaderships.decide(snapshot, 2, Instant.EPOCH).get(0).getClass().getSimpleName());
    }

    /** A package that has handed a lease over does not use it again, so a node that kept it would block the package for good. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void releasesLeaseThatItGaveUpBeforeItsRecordWasVisible(boolean entersAgain) {
        leaderships.enter("report", 0, false);
        List<LeadershipDecision> first = decide(true);
        var claim = (LeadershipDecision.Claim) first.get(1);
        leaderships.written(((LeadershipDecision.Write) first.get(0)).number(), done(), 0);
        leaderships.written(claim.number(), done(), 0);
        assertTrue(decisionsAt(Duration.ZERO).contains("Lead"));
        if (entersAgain) {
            leaderships.withdraw("report");
        } else {
            leaderships.resign("report", Duration.ofSeconds(1), 0);
        }
        for (LeadershipDecision decision : decisions) {
            if (decision instanceof LeadershipDecision.Write write) {
                leaderships.written(write.number(), done(), 0);
            }
        }
        decide(true);
        leaderships.stopped("report", 7, 0);
        decide(true);
        decide(true);
        leaderships.enter("report", 0, false);

        var state = new ClusterSnapshot.LeadershipState(
                Optional.of(new ClusterSnapshot.HeldLease(claim.holder(), 7, 1)),
                List.of(),
                Optional.empty(),
                Optional.empty());
        var snapshot = new ClusterSnapshot(SELF, "db-1", true, new TreeMap<>(Map.of("report", state)), Map.of(), true);
        leaderships.decide(snapshot, 0, Instant.EPOCH);

        assertInstanceOf(
                LeadershipDecision.Release.class,
                leaderships.decide(snapshot, 0, Instant.EPOCH).get(0));
    }

    private static Outcome done() {
        return new Outcome.Done(new CommandId(new UUID(9, 9)), 1, 7, false, 1);
    }

    private void completeRenewals() {
        decisions.stream()
                .map(LeadershipDecision.Renew.class::cast)
                .forEach(renew -> leaderships.written(renew.number(), done(), nowNanos));
    }

    private List<String> decisionsAt(Duration time) {
        nowNanos = time.toNanos();
        decisions = decide(true);
        return decisions.stream()
                .map(decision -> decision.getClass().getSimpleName())
                .toList();
    }

    private List<LeadershipDecision> decide(boolean quorum) {
        var self = new ClusterSnapshot.ObservedNode("db-1", true, true, false, false, Fitness.UNKNOWN);
        return leaderships.decide(
                new ClusterSnapshot(SELF, "db-1", true, new TreeMap<>(), Map.of(SELF, self), quorum),
                nowNanos,
                Instant.EPOCH);
    }
}
