package io.arewealive.core.failover.jobs;

import static io.arewealive.core.failover.jobs.JobCluster.JOB;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.command.Outcome;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.ScheduleRules;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.DueTimes;
import io.arewealive.internal.Interruption;
import io.arewealive.kv.KvValue;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An hourly job on node a. With a lease of 30 s, a run renews every 5 s and relies on a renewal for 36 s. */
@Tag("C19")
class JobRulesTest {
    private static final Schedule HOURLY = Schedule.every(Duration.ofHours(1));
    private static final long HOUR = 3_600_000;

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;

    JobRulesTest() {
        a.register(HOURLY, JobOptions.DEFAULT.withLease(Duration.ofSeconds(30)));
        cluster.run(1_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void renewalsWithAnUnknownOutcomeDoNotProlongARun(boolean hasAllRecords) {
        cluster.runAt(1);
        a.hasAllRecords = hasAllRecords;
        cluster.run(5_000);
        a.lost.add(JobDecision.RenewRun.class);

        cluster.run(35_500);
        assertEquals(List.of(), a.interruptions);
        cluster.run(10);

        assertEquals(List.of(Interruption.LEASE_LOST), a.interruptions);
        assertEquals(39_000, cluster.store.term(1).orElseThrow().millis());
    }

    @Test
    void lateClaimCountsWithItsOwnTimeAndLeaseAndNeedsARenewal() {
        cluster.millis = HOUR;
        JobDecision.ClaimRun first = unansweredClaim();
        cluster.millis += 21_000;
        a.rules.setTiming(new LeaseTiming(Duration.ofMinutes(10)));
        assertTrue(unansweredClaim().lease().toMinutes() > 10);
        a.lost.add(JobDecision.RenewRun.class);

        cluster.apply(JobCommands.of(first)).orElseThrow();
        cluster.run(1_000);
        assertEquals(List.of(), cluster.runs());
        a.lost.clear();
        cluster.run(1_000);

        assertEquals(List.of("1h#1"), cluster.runs());
    }

    @Test
    void runWhoseClaimWaitedForTheDatabaseCountsFromItsStart() {
        a.register(HOURLY, JobOptions.DEFAULT.withTimeLimit(Duration.ofSeconds(20)));
        cluster.run(2_000);
        cluster.millis = HOUR;
        JobDecision.ClaimRun claim = unansweredClaim();
        cluster.millis += 46_000;

        cluster.apply(JobCommands.of(claim)).orElseThrow();
        cluster.run(1_000);
        assertEquals(JobState.RUNNING, cluster.job().state());
        a.succeed();
        cluster.run(2_000);

        assertEquals(List.of("1h#1"), cluster.runs());
        assertEquals(RunState.DONE, cluster.shown().lastRuns().get(0).outcome());
        assertEquals(
                HOUR / 1_000 + 46,
                a.snapshot().entry(JobCluster.JOB).run().orElseThrow().began().getEpochSecond());
    }

    @ParameterizedTest
    @CsvSource({"-1, 0", "10, 1"})
    void runEndsIfTheClusterMayHaveForgottenItsLease(long millis, int interruptions) {
        cluster.runAt(1);

        a.rules.leasesLostAt(OptionalLong.of((HOUR + millis) * 1_000_000));
        cluster.run(10);

        assertEquals(interruptions, a.interruptions.size());
    }

    @Test
    void runWhoseRecordIsDeletedKeepsItsLeaseUntilItEnds() {
        cluster.b.register(HOURLY, JobOptions.DEFAULT);
        cluster.b.state = NodeState.OFFLINE;
        cluster.runAt(1);
        cluster.apply(new Command.Write(new KvWrite.Unset(JobRecords.RUNS.key(JOB))))
                .orElseThrow();
        cluster.b.state = NodeState.ONLINE;
        cluster.run(10_000);
        assertEquals(List.of("1h#1"), cluster.runs());
        cluster.b.state = NodeState.OFFLINE;

        a.succeed();

        assertEquals(
                List.of(List.of(), 0),
                List.of(a.interruptions, cluster.store.totals().leases()));
    }

    @ParameterizedTest
    @CsvSource({"0, b, 1", "2, '', 0"})
    void onlyALaterStartOfItsNodeEndsARunWithoutAProof(long start, String proof, int leases) {
        cluster.runAt(1);

        a.rules = new ScheduleRules(start, "", new LeaseTiming(Duration.ofSeconds(2)));
        a.rules.processEnded(proof);
        cluster.run(500);

        assertEquals(leases, cluster.store.totals().leases());
    }

    @Test
    void endOfAnAbandonedRunIsRepeatedEachSecond() {
        cluster.runAt(1);
        a.state = NodeState.OFFLINE;
        cluster.b.isConnected = false;
        cluster.run(10);

        cluster.b.rules.processEnded("a");
        cluster.run(2_010);

        assertEquals(3, cluster.b.decided(JobDecision.EndRun.class).size());
    }

    @Test
    void removedJobKeepsItsLeaseUntilItsRunHasEnded() {
        a.register(HOURLY, JobOptions.DEFAULT.withRerunIfLost());
        cluster.runAt(1);

        a.rules.withdraw(JOB, cluster.nanos());
        cluster.run(10);
        assertEquals(List.of(Interruption.STOPPED), a.interruptions);
        cluster.run(10_000);
        assertEquals(2, cluster.store.term(1).orElseThrow().renewals());
        assertFalse(a.rules.isDone());

        a.fail();
        assertTrue(a.rules.isDone());
    }

    @Test
    void announcesTheNextRunOnceAndThenSleeps() {
        cluster.run(20_000);

        assertEquals(
                List.of(Optional.of(Instant.ofEpochMilli(HOUR))),
                a.decided(JobDecision.Announce.class).stream()
                        .map(JobDecision.Announce::next)
                        .toList());
        assertEquals(List.of(HOUR * 1_000_000, false), List.of(a.rules.deadlineNanos(), a.rules.isWaitingForOthers()));
        assertEquals(1, a.decided(JobDecision.StoreJob.class).size());

        cluster.b.isConnected = false;
        cluster.run(10);
        assertTrue(cluster.b.rules.isWaitingForOthers());
    }

    @Test
    void secondJobWaitsForItsPlaceAndIsOverdueOnlyWhenTheQueueStandsStill() {
        a.restart();
        a.rules.limitRuns(1);
        JobOptions options = JobOptions.DEFAULT.withLease(Duration.ofHours(1));
        a.register(HOURLY, options);
        a.rules.enter("second", DueTimes.of(HOURLY, options), false, options, cluster.now());
        cluster.run(1_000);
        cluster.runAt(1);
        a.isConnected = false;
        cluster.run(10);
        a.isConnected = true;

        cluster.millis += 600_000;
        cluster.run(10);
        assertEquals(JobState.WAITING, cluster.shown().jobs().get(1).state());
        cluster.run(10_000);
        assertTrue(cluster.shown().jobs().get(1).problem().orElseThrow().contains("max-running"));
        assertEquals(List.of("1h#1"), cluster.runs());

        a.rules.ended(JOB, Optional.empty(), cluster.now());
        a.decide();
        cluster.run(500);
        assertEquals(List.of("1h#1", "1h#1"), cluster.runs());
    }

    @ParameterizedTest
    @CsvSource({"12, 200, 2", "14, 101, 1", "15, 11, 1"})
    void recordsOfRunsShrinkWhenSpaceIsScarce(int sixteenths, int length, int history) {
        cluster.runAt(1);
        a.succeed();
        a.rules.setRecordBytes(KvState.MAX_OWN_BYTES / 16 * sixteenths);
        cluster.runAt(2);

        a.rules.ended(JOB, Optional.of("x".repeat(200)), cluster.now());
        cluster.run(500);

        assertEquals(
                List.of(length, history),
                List.of(
                        lastRun().message().orElseThrow().length(),
                        lastRun().history(JOB).runs().size()));
        cluster.b.rules.setRecordBytes(KvState.MAX_OWN_BYTES);
        cluster.run(100);
        assertEquals(Optional.of("see the log"), lastRun().message());
    }

    @Test
    void lostClaimIsRepeatedAfterAPauseAndAPendingOneIsNot() {
        cluster.b.state = NodeState.LEFT;
        a.lost.add(JobDecision.ClaimRun.class);
        cluster.millis = HOUR;

        cluster.run(410);
        assertEquals(3, a.decided(JobDecision.ClaimRun.class).size());

        cluster.millis += 200;
        assertEquals(
                1, a.rules.decide(a.snapshot(), cluster.nanos(), cluster.now()).size());
        a.rules.withdraw(JOB, cluster.nanos());
        cluster.run(1_000);
        assertEquals(3, a.decided(JobDecision.ClaimRun.class).size());
        assertFalse(a.rules.isDone(), "the claim may succeed");
    }

    @Test
    void lostRegistrationIsRepeatedAfterItsTimeout() {
        cluster.b.lost.add(JobDecision.StoreJob.class);
        cluster.b.register(HOURLY, JobOptions.DEFAULT);

        cluster.run(JobDecision.WRITE_TIMEOUT.toMillis());
        assertEquals(1, cluster.b.decided(JobDecision.StoreJob.class).size());
        cluster.b.lost.clear();
        cluster.run(10);
        assertEquals(List.of("a", "b"), cluster.job().nodes());

        cluster.b.rules.withdraw(JOB, cluster.nanos());
        cluster.run(240);
        assertEquals(List.of("a", "b"), cluster.job().nodes());
        cluster.run(10);
        assertEquals(List.of("a"), cluster.job().nodes());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeDoesNotTakeTheClaimOfAnotherProcessForItsOwn(boolean isOfItsNode) {
        cluster.millis = HOUR;
        JobDecision.ClaimRun won = unansweredClaim();
        JobCluster.Instance loser = isOfItsNode ? a : cluster.b;
        a.state = NodeState.OFFLINE;
        loser.restart();
        loser.lost.addAll(List.of(JobDecision.ClaimRun.class, JobDecision.StoreJob.class));
        loser.register(HOURLY, JobOptions.DEFAULT);
        cluster.run(500);
        assertFalse(loser.decided(JobDecision.ClaimRun.class).isEmpty());

        cluster.apply(JobCommands.of(won)).orElseThrow();
        cluster.run(500);

        assertEquals(List.of(), cluster.runs());
    }

    @Test
    void runThatWaitsForItsFirstRenewalDoesNotBeginAfterARecovery() {
        cluster.millis = HOUR;
        cluster.apply(JobCommands.of(unansweredClaim())).orElseThrow();
        cluster.millis += 30_000;
        a.lost.add(JobDecision.RenewRun.class);
        cluster.run(100);

        a.rules.leasesLostAt(OptionalLong.of(cluster.nanos()));
        a.lost.clear();
        cluster.run(1_000);

        assertEquals(List.of(), cluster.runs());
    }

    @Test
    void overdueJobIsAnAlertOnlyAfterTheHold() {
        a.state = NodeState.OFFLINE;
        cluster.millis = HOUR + 20_000;

        cluster.run(5_000);
        assertEquals(List.of(), cluster.alerts());
        cluster.run(10);

        assertEquals(List.of("overdue"), cluster.alerts());
        assertTrue(cluster.job().problem().orElseThrow().contains("no instance that has the job is online"));
    }

    @ParameterizedTest
    @CsvSource({"119, RUNNING", "121, HANGING"})
    void runWithAFixedDelayHangsAnHourAfterThatDelay(int minutes, JobState expected) {
        a.register(HOURLY, JobOptions.DEFAULT.withFixedDelay());
        cluster.run(1_000);
        cluster.runAt(2);

        cluster.millis += minutes * 60_000L;

        assertEquals(
                List.of(expected, Optional.empty()),
                List.of(cluster.job().state(), cluster.job().next()));
        assertEquals(
                expected == JobState.HANGING, cluster.job().problem().orElse("").contains("has not finished"));
        cluster.b.isConnected = false;
        assertEquals(JobState.UNKNOWN, cluster.job().state());
    }

    @Test
    void manyJobsAreSharedAndEachIsClaimedOnce() {
        for (JobCluster.Instance node : List.of(a, cluster.b)) {
            IntStream.range(0, 20)
                    .forEach(number -> node.rules.enter(
                            "job-" + number,
                            DueTimes.of(HOURLY, JobOptions.DEFAULT),
                            true,
                            JobOptions.DEFAULT,
                            cluster.now()));
        }
        cluster.run(2_000);
        cluster.millis = HOUR;

        cluster.run(10);
        assertTrue(a.rules.isWaitingForOthers());
        cluster.run(10);

        assertEquals(21, cluster.begun.size());
        assertEquals(10.0, cluster.b.decided(JobDecision.Begin.class).size(), 5);
    }

    @Test
    void jobsBeyondTheLimitOfPendingWritesFollowAtOnce() {
        cluster.b.state = NodeState.LEFT;
        IntStream.range(0, 260)
                .forEach(number -> a.rules.enter(
                        "job-" + number,
                        DueTimes.of(HOURLY, JobOptions.DEFAULT),
                        true,
                        JobOptions.DEFAULT,
                        cluster.now()));
        cluster.run(30);
        assertEquals(261, a.snapshot().entries().size());

        cluster.millis = HOUR;
        cluster.run(30);

        assertEquals(261, cluster.begun.size());
    }

    @Test
    void runIsInterruptedIfItsNodeSeesOnlyTheLeaseOfItsSuccessor() {
        cluster.runAt(1);
        String key = JobRecords.RUN_LEASES.key(JOB);
        KvValue holder = cluster.store.find(key).orElseThrow().value();
        cluster.expireLease();

        cluster.apply(new Command.Write(new KvWrite.All(
                List.of(new KvWrite.Grant(Duration.ofMinutes(1)), new KvWrite.Set(key, holder, KvWrite.NEW_LEASE)))));
        cluster.run(10);
        assertEquals(List.of(Interruption.LEASE_LOST), a.interruptions);
        a.rules.declined(JOB, cluster.now());
        cluster.run(500);

        assertEquals(JobState.FAILED, cluster.job().state());
        assertTrue(cluster.store.term(2).isPresent());
    }

    @Test
    void runOfARemovedJobIsLeftToItsCallerByDefault() {
        cluster.runAt(1);

        a.rules.withdraw(JOB, cluster.nanos());
        cluster.run(500);
        assertEquals(List.of(), a.interruptions);
        a.rules.declined(JOB, cluster.now());
        cluster.run(100);

        assertTrue(a.rules.isDone());
        assertEquals(List.of(), a.decided(JobDecision.ReleaseRun.class), "one write ends both the run and its lease");
    }

    @Test
    void runIsInterruptedAtItsTimeLimitAndItsFailureIsShownDuringTheNextOne() {
        a.register(HOURLY, JobOptions.DEFAULT.withTimeLimit(Duration.ofSeconds(2)));
        cluster.run(1_000);
        cluster.runAt(1);
        assertEquals((HOUR + 2_010) * 1_000_000, a.rules.deadlineNanos());
        cluster.run(1_520);
        assertEquals(List.of(Interruption.TIME_LIMIT), a.interruptions);
        a.fail();

        cluster.runAt(2);

        assertTrue(cluster.job().problem().orElseThrow().endsWith("disk full"), cluster.job()::toString);
    }

    @Test
    void dueTimeOfADeletedRecordIsNotClaimedAgain() {
        cluster.runAt(1);
        a.succeed();

        cluster.apply(new Command.Write(new KvWrite.Unset(JobRecords.RUNS.key(JOB))))
                .orElseThrow();
        cluster.run(2_000);

        assertEquals(1, a.decided(JobDecision.ClaimRun.class).size());
    }

    @Test
    void anotherNameOfTheSameZoneKeepsAMissedRun() {
        a.register(Schedule.cron("0 * * * *", ZoneId.of("UTC")), JobOptions.DEFAULT);
        cluster.run(1_000);
        cluster.runAt(1);
        a.succeed();

        cluster.millis = 2 * HOUR + 600_000;
        a.register(Schedule.cron("0 * * * *", ZoneId.of("Etc/UTC")), JobOptions.DEFAULT);
        cluster.run(1_000);

        assertEquals(List.of("1h#1", "2h#1"), cluster.runs());
    }

    private ScheduledRun lastRun() {
        return a.snapshot().entry(JOB).run().orElseThrow();
    }

    private JobDecision.ClaimRun unansweredClaim() {
        var claim = (JobDecision.ClaimRun)
                a.rules.decide(a.snapshot(), cluster.nanos(), cluster.now()).get(0);
        a.rules.written(claim.number(), new Outcome.Unknown(CommandId.madeAt(0), "no answer"));
        return claim;
    }
}
