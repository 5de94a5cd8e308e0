package io.arewealive.core.failover.leadership.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.leadership.LeadershipCommands;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.core.failover.lease.rules.ShorterLease;
import io.arewealive.kv.KvWrite;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** When a node claims, renews and releases its lease. */
@Tag("C2")
@Tag("C8")
class TenureTest extends TenureFixture {
    @Test
    void leadsFromEachConfirmedRequestAndStopsWithoutOne() {
        assertEquals("4 Claim, 4 Lead until 40, 13 Renew, 13 Lead until 49", behindAnother(14));
        assertEquals("own proof", first(LeadershipDecision.Claim.class).holder().exitProofDigest());
        assertFalse(rules.isWaitingForTurn() || rules.isDone());

        unanswered.add(LeadershipDecision.Renew.class);

        assertEquals("22 Renew, 31 Renew, 40 Renew, 49 Stop, 49 Renew", until(50));
        assertEquals(
                new LeadershipDecision.Stop(TASK, 1, "its lease was not renewed in time", false),
                first(LeadershipDecision.Stop.class));
    }

    @Test
    void reportsTheLeaseAsKeptWhileTheTaskStopsButNotBeyondTheTenure() {
        assertEquals(Optional.empty(), rules.keptLease(TASK));
        until(1);
        rules.resign(TASK, Duration.ZERO, nanos);
        until(10);

        KeptLease kept = rules.keptLease(TASK).orElseThrow();
        assertEquals(Duration.ofSeconds(35), kept.remaining(1, nanos));
        assertEquals(Duration.ZERO, kept.remaining(2, nanos));
        assertEquals(OptionalLong.empty(), rules.expiredSince(TASK));

        lost.add(LeadershipDecision.Renew.class);
        until(46);

        assertEquals(Optional.empty(), rules.keptLease(TASK));
        assertEquals(Duration.ZERO, kept.remaining(1, nanos));
        assertEquals(OptionalLong.of(START + 9 * SECOND), rules.expiredSince(TASK));
    }

    @Test
    void claimWithAnUnknownOutcomeNeedsARenewal() {
        unanswered.addAll(List.of(LeadershipDecision.Claim.class, LeadershipDecision.Renew.class));
        assertEquals("0 Claim, 0 Renew", until(1));

        unanswered.clear();

        assertEquals("9 Renew, 9 Lead until 45", until(10));
    }

    @ParameterizedTest
    @CsvSource({"true, 1 Stop", "false, '9 Renew, 9 Stop'"})
    void revocationStopsTheLeaderAsSoonAsItIsKnown(boolean seesRecords, String expected) {
        until(1);
        isComplete = seesRecords;

        apply(new Command.Write(new KvWrite.Revoke(1)));

        assertEquals(expected, until(30));
        assertEquals("its lease has ended", first(LeadershipDecision.Stop.class).why());
    }

    @ParameterizedTest
    @ValueSource(strings = {"missed renewal", "resignation", "withdrawal"})
    void leaseIsRenewedUntilTheTaskHasStopped(String cause) {
        until(1);
        switch (cause) {
            case "resignation" -> rules.resign(TASK, Duration.ZERO, nanos);
            case "withdrawal" -> rules.withdraw(TASK);
            default -> lost.add(LeadershipDecision.Renew.class);
        }
        assertTrue(until(37).contains("Stop"));
        lost.clear();

        String decisions = until(181);
        assertTrue(decisions.endsWith("171 Renew, 180 Renew") && !decisions.contains("Lead"), decisions);
        assertTrue(state().held().orElseThrow().holder().isStopOverdue());

        rules.stopped(TASK, 1, nanos);
        assertTrue(until(182).startsWith("181 Release"));
    }

    @Test
    void explicitStopTimeoutLimitsTheRenewalsAfterAMissedRenewal() {
        rules.setStopTimeout(TASK, Duration.ofSeconds(20));
        until(1);
        lost.add(LeadershipDecision.Renew.class);
        until(37);
        lost.clear();

        assertEquals("45 Renew, 54 Renew", until(200));
    }

    @ParameterizedTest
    @CsvSource({"true, '1 Stop, 9 Renew'", "false, '9 Renew, 18 Renew, 27 Renew, 36 Stop'"})
    void hooksDoNotKeepTheLeaseIndefinitely(boolean resigns, String expected) {
        rules.setOnlyHooks(TASK, true);
        until(1);
        if (resigns) {
            rules.resign(TASK, Duration.ZERO, nanos);
        } else {
            lost.add(LeadershipDecision.Renew.class);
        }

        assertEquals(expected, until(200));
    }

    @Test
    void hookOfANewCandidacyDoesNotLimitTheWaitForTheTaskOfAClosedOne() {
        until(1);
        rules.withdraw(TASK);
        rules.enter(TASK, 0, false);
        rules.setOnlyHooks(TASK, true);

        assertTrue(until(181).endsWith("180 Renew"));
    }

    @Test
    void renewalsForAStoppingTaskCeaseWhenItsLeaseIsRevoked() {
        until(1);
        rules.resign(TASK, Duration.ZERO, nanos);
        until(20);

        apply(new Command.Write(new KvWrite.Revoke(1)));

        assertEquals("27 Renew", until(200));
    }

    @Test
    void resignationKeepsTheLeaseForTheStopTimeoutAndReleasesItOnlyAfterTheStop() {
        rules.setStopTimeout(TASK, Duration.ofSeconds(26));
        until(1);

        rules.resign(TASK, Duration.ofSeconds(59), nanos);
        rules.stopped(TASK, 1, nanos);
        assertEquals("1 Stop, 9 Renew, 18 Renew", until(30));
        assertTrue(first(LeadershipDecision.Stop.class).isResignation());
        rules.stopped(TASK, 7, nanos);
        assertEquals("", until(40));

        rules.stopped(TASK, 1, nanos);
        lost.add(LeadershipDecision.Release.class);
        assertEquals("40 Release", until(41));
        assertEquals(
                Optional.of("it resigned"),
                first(LeadershipDecision.Release.class)
                        .last()
                        .orElseThrow()
                        .holder()
                        .end());
        lost.clear();
        rules.taskFailed(TASK, "too late", Duration.ZERO, Duration.ofHours(1), nanos);
        assertEquals("49 Release, 60 Claim, 60 Lead until 96", until(61));
        assertEquals(Optional.empty(), first(LeadershipDecision.Release.class).last());
        assertFalse(state().candidates().get(0).hasFailed());
    }

    @ParameterizedTest
    @CsvSource({
        "failure, it resigned",
        "stop, its stop timeout",
        "freeze, its stop timeout",
        "task, another node has a task",
        "priority, a node with a higher priority"
    })
    void handoverKeepsTheLeaseHoweverLongTheStopTakes(String cause, String why) {
        until(3);
        switch (cause) {
            case "failure" -> {
                rules.taskFailed(TASK, "broken", Duration.ZERO, Duration.ZERO, nanos);
                rules.resign(TASK, Duration.ZERO, nanos);
            }
            case "stop" -> rules.setExternalStop(TASK, () -> "", Duration.ofSeconds(9));
            case "freeze" -> rules.freeze(TASK, true);
            case "task" -> {
                rules.hasWork(TASK, false);
                addCandidate(TASK, "b");
            }
            default -> addCandidate(TASK, "b+");
        }

        String decisions = until(181);

        assertTrue(first(LeadershipDecision.Stop.class).why().startsWith(why), decisions);
        assertTrue(
                decisions.endsWith("171 Renew, 180 Renew")
                        && state().held().orElseThrow().holder().isStopOverdue(),
                decisions);
        assertTrue(
                decisions.contains(Map.of("stop", 72, "priority", 81).getOrDefault(cause, 63) + " Update"), decisions);
        assertEquals(cause.equals("priority"), decisions.contains("13 Stop"), decisions);
        assertEquals(
                cause.equals("failure"),
                state().candidates().get(0).shownFailure().equals("broken"));
    }

    @Test
    void leaseCoversTheStopByAnotherProcess() {
        rules.setExternalStop(TASK, () -> "proof of the stop", Duration.ofSeconds(20));

        assertEquals("0 Claim, 0 Lead until 36", until(1));

        assertEquals(60_000, store.term(1).orElseThrow().millis());
        assertEquals("proof of the stop", state().held().orElseThrow().holder().exitProofDigest());
    }

    @ParameterizedTest
    @CsvSource({"a, 1, '0 Release, 0 Claim, 0 Lead until 36'", "a, 3, ''", "b, 1, ''"})
    void releasesOnlyTheLeaseOfAnEarlierStartOfItsOwnNode(char node, long start, String expected) {
        holdElsewhere(TASK, node, start);

        assertEquals(expected, until(1));
    }

    @Test
    void releaseForAnEndedProcessWaitsForItsTurnAndIsRepeated() {
        rules.withdraw(TASK);
        holdElsewhere("other", 'c', 1);
        addCandidate("other", "b");
        lost.add(LeadershipDecision.Release.class);

        rules.processEnded("proof of c");

        assertEquals("4 Release", until(13));
        assertEquals("", until(14));
        assertEquals("14 Release", until(15));
    }

    @Test
    void withdrawalLeavesNoRecord() {
        until(1);

        rules.withdraw(TASK);
        assertEquals("1 Stop", until(2));
        rules.stopped(TASK, 1, nanos);

        assertEquals("2 Release", until(3));
        assertTrue(rules.isDone() && store.withPrefix("").isEmpty());
    }

    @Test
    void newCandidacyDoesNotInheritTheTenureOfAClosedOne() {
        until(1);
        rules.enter(TASK, 5, false);
        assertEquals("", until(2));
        assertEquals(
                new Candidate(Elections.id('a'), "a", 5, true, "", "", ""),
                state().candidates().get(0));

        rules.withdraw(TASK);
        rules.enter(TASK, 0, false);

        assertEquals("2 Stop", until(3));
        assertTrue(first(LeadershipDecision.Stop.class).isResignation());
        assertFalse(state().candidates().get(0).hasWork());
    }

    @Test
    void longerLeaseCountsOnlyWhenTheStoreHasConfirmedIt() {
        until(6);
        unanswered.add(LeadershipDecision.ChangeLease.class);

        rules.setTiming(new LeaseTiming(LEASE.multipliedBy(2)));
        assertEquals("6 ChangeLease, 9 Renew, 9 Lead until 45", until(11));
        unanswered.clear();

        assertEquals("11 ChangeLease, 18 Renew, 18 Lead until 90", until(30));
    }

    @Test
    void longLeaseDelaysNeitherTheClaimNorARepeatedRelease() {
        rules.setTiming(new LeaseTiming(LEASE).lengthenedTo(LEASE.multipliedBy(5)));
        assertEquals("4 Claim, 4 Lead until 184", behindAnother(5));

        lost.add(LeadershipDecision.Release.class);
        rules.withdraw(TASK);
        until(6);
        rules.stopped(TASK, 1, nanos);

        assertEquals("6 Release, 15 Release", until(16));
    }

    @ParameterizedTest
    @CsvSource({"5, false, true", "1, false, false", "5, true, false"})
    void longLeaseOfATaskThatHasNotStoppedIsShortenedUnlessAHookMayRelyOnIt(
            int factor, boolean hasHook, boolean isShortened) {
        rules.setTiming(new LeaseTiming(LEASE).lengthenedTo(LEASE.multipliedBy(factor)));
        rules.setHooks(TASK, hasHook ? List.of("remote") : List.of());
        until(1);
        assertEquals(List.of(), rules.leftBehind(), "the task still relies on it");

        rules.withdraw(TASK);
        until(2);

        assertEquals(isShortened ? List.of(new ShorterLease(TASK, 1, LEASE)) : List.of(), rules.leftBehind());
    }

    @Test
    void packageKeepsTheLeaseOfTheSettings() {
        rules.fixLease(TASK);
        rules.setTiming(new LeaseTiming(LEASE).lengthenedTo(LEASE.multipliedBy(5)));

        assertEquals("0 Claim, 0 Lead until 36, 9 Renew, 9 Lead until 45", until(10));
        assertEquals(40_000, store.term(1).orElseThrow().millis());
    }

    @Test
    void shorterLeaseIsStoredOnlyWhenTheFormerTenureIsOver() {
        until(1);

        rules.setTiming(new LeaseTiming(LEASE.dividedBy(2)));

        assertTrue(until(35).endsWith("31 Renew, 31 Lead until 49"));
        assertEquals(40_000, store.term(1).orElseThrow().millis());
        until(37);
        assertEquals(20_000, store.term(1).orElseThrow().millis());
    }

    @Test
    void leaseThatIsFoundMayBeThatOfAnEarlierAndShorterClaim() {
        isAnswering = false;
        until(1);
        LeadershipDecision.Claim late = first(LeadershipDecision.Claim.class);
        rules.setTiming(new LeaseTiming(LEASE.multipliedBy(2)));
        rules.written(late.number(), UNKNOWN, nanos);
        assertEquals("1 Claim", until(2));

        apply(LeadershipCommands.command(late));
        rules.written(first(LeadershipDecision.Claim.class).number(), UNKNOWN, nanos);
        rules.leasesLost(requested -> requested < START);
        isAnswering = true;
        lost.add(LeadershipDecision.ChangeLease.class);

        assertEquals("2 ChangeLease, 2 Renew, 2 Lead until 38", until(3));
    }

    @Test
    void manyLeasesShareARenewalAndSurviveTheEndOfOne() {
        until(4);
        List.of("w", "x", "y").forEach(name -> rules.enter(name, 0, false));
        until(5);
        rules.enter("z", 0, false);
        until(6);
        isComplete = false;
        apply(new Command.Write(new KvWrite.Revoke(1)));

        assertEquals("9 Renew, ".repeat(3) + "9 Stop" + ", 9 Lead until 45".repeat(3), until(10));

        assertEquals(
                List.of(1L, 2L, 3L, 4L), first(LeadershipDecision.Renew.class).leases());
    }

    @Test
    void handsOverOnlyWhatExceedsItsShare() {
        rules.enter("second", 0, false);
        List.of(TASK, "second").forEach(name -> rules.setGroup(name, "g"));
        rules.hasWork("second", true);
        until(1);

        List.of(TASK, "second").forEach(name -> addCandidate(name, "bg"));
        String decisions = until(40);

        assertEquals(2, decisions.split("Stop", -1).length, decisions);
        assertEquals(
                new LeadershipDecision.Stop("second", 1, "it had more than its share of the group g", false),
                first(LeadershipDecision.Stop.class));
    }
}
