package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.leadership.LeadershipStates;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.core.simulation.StoreCommands;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The writes of node a when it competes for hundreds of leaderships, with the real store. */
class MassElectionTest {

    private static final int COUNT = 300;
    private static final LeaseTiming TIMING = new LeaseTiming(Duration.ofSeconds(2));

    private final KvState store = new KvState();
    private final LeadershipRules rules = new LeadershipRules(1, "proof", TIMING);
    private final List<LeadershipDecision> decided = new ArrayList<>();
    private long nanos = Duration.ofDays(1).toNanos();

    private void enter(int count) {
        for (int number = 0; number < count; number++) {
            rules.enter("task-" + number, 0, false);
            rules.hasWork("task-" + number, true);
        }
    }

    @Test
    void manyClaimsShareWritesAndLeadOnlyAfterARenewal() {
        enter(COUNT);

        settle();

        assertEquals(COUNT, leading().size());
        assertEquals(List.of(), all(LeadershipDecision.Claim.class));
        assertTrue(
                all(LeadershipDecision.Write.class).size() < 20,
                () -> all(LeadershipDecision.Write.class).size() + " writes");
        Set<Long> renewed = new HashSet<>();
        for (LeadershipDecision decision : decided) {
            if (decision instanceof LeadershipDecision.Renew renew) {
                renewed.addAll(renew.leases());
            } else if (decision instanceof LeadershipDecision.Lead lead) {
                assertTrue(renewed.contains(lead.token()), lead::toString);
            }
        }
    }

    @Test
    void fewClaimsNeedNoRenewal() {
        enter(Claims.MAX_SINGLE);

        settle();

        assertEquals(Claims.MAX_SINGLE, leading().size());
        assertEquals(List.of(), all(LeadershipDecision.Renew.class));
    }

    @Test
    void doesNotLeadWhatAnotherNodeHasWonDuringASharedClaim() {
        enter(40);
        List<LeadershipDecision> claims = decide();

        apply(new LeadershipDecision.Claim(
                0, TIMING.lease(), "task-7", Elections.holder('b', 1), TIMING.lease(), Optional.empty()));
        claims.forEach(this::execute);
        settle();

        assertEquals(1, all(LeadershipDecision.ClaimEach.class).size());
        assertEquals(39, leading().size());
        assertFalse(leading().contains("task-7"));
    }

    @Test
    void openClaimsAreLimited() {
        enter(COUNT);
        decide().forEach(this::execute);

        int claimed = Stream.of(decide(), decide())
                .flatMap(List::stream)
                .mapToInt(each -> each instanceof LeadershipDecision.ClaimEach shared
                        ? shared.claims().size()
                        : 0)
                .sum();

        assertEquals(Claims.MAX_OPEN, claimed);
    }

    @Test
    void secondCandidateWaitsLongerButTakesOverIfTheFirstNeverClaims() {
        SortedMap<String, Candidate> better = new TreeMap<>();
        IntStream.range(0, COUNT).forEach(number -> better.put("task-" + number, Elections.candidate("b+")));
        apply(new LeadershipDecision.Enter(0, TIMING.lease(), better));
        enter(COUNT);
        settle();

        nanos += TIMING.claimDelay(2).toNanos();
        settle();
        assertEquals(Set.of(), leading());

        nanos += TIMING.headStart(COUNT).toNanos();
        settle();
        assertEquals(COUNT, leading().size());
    }

    @Test
    void laterVacancyHasNoHeadStartEvenIfAnotherOneRemains() {
        SortedMap<String, Candidate> better = new TreeMap<>();
        List.of("unclaimed", "later").forEach(name -> better.put(name, Elections.candidate("b+")));
        apply(new LeadershipDecision.Enter(0, TIMING.lease(), better));
        rules.enter("unclaimed", 0, false);
        enter(COUNT);
        settle();
        assertEquals(COUNT, leading().size());

        rules.enter("later", 0, false);
        rules.hasWork("later", true);
        settle();
        nanos += TIMING.claimDelay(1).toNanos();
        settle();

        assertTrue(leading().contains("later"));
        assertFalse(leading().contains("unclaimed"));
    }

    @Test
    void oneLostLeaseDoesNotSplitTheRenewalOfTheOthers() {
        enter(COUNT);
        settle();
        LeadershipDecision.Lead lost = all(LeadershipDecision.Lead.class).get(0);
        decided.clear();
        nanos += TIMING.renewal().toNanos();
        List<LeadershipDecision> renewal = decide();

        apply(new LeadershipDecision.Release(0, TIMING.lease(), lost.name(), lost.token(), Optional.empty()));
        renewal.forEach(this::execute);
        settle();

        assertEquals(
                List.of(COUNT, COUNT - 1, 1),
                all(LeadershipDecision.Renew.class).stream()
                        .map(renew -> renew.leases().size())
                        .toList());
        assertEquals(
                List.of(lost.name()),
                all(LeadershipDecision.Stop.class).stream()
                        .map(LeadershipDecision.Stop::name)
                        .toList());
        assertEquals(COUNT - 1, leading().size());
    }

    /** Evaluates the rules until nothing more is due at this time. */
    private void settle() {
        for (int step = 0; step < 50; step++) {
            List<LeadershipDecision> decisions = decide();
            decisions.forEach(this::execute);
            if (decisions.isEmpty() && rules.deadlineNanos() > nanos) {
                return;
            }
        }
        throw new AssertionError("busy loop");
    }

    private List<LeadershipDecision> decide() {
        var states = LeadershipStates.of(RecordSnapshot.of(store)).leaderships();
        return rules.decide(
                new ClusterSnapshot(
                        Elections.id('a'),
                        "a",
                        true,
                        states,
                        Elections.of("a b").nodes(),
                        true),
                nanos,
                Instant.EPOCH);
    }

    private void execute(LeadershipDecision decision) {
        decided.add(decision);
        if (decision instanceof LeadershipDecision.Write write) {
            rules.written(write.number(), apply(write), nanos);
        }
    }

    private Outcome apply(LeadershipDecision.Write write) {
        return StoreCommands.apply(
                        LeadershipCommands.command(write),
                        store,
                        new WriteContext("", 0, 1 << 24, change -> {}, lease -> {}))
                .outcome(CommandId.madeAt(0), false);
    }

    private Set<String> leading() {
        return all(LeadershipDecision.Lead.class).stream()
                .map(LeadershipDecision.Lead::name)
                .collect(Collectors.toSet());
    }

    private <T> List<T> all(Class<T> type) {
        return decided.stream().filter(type::isInstance).map(type::cast).toList();
    }
}
