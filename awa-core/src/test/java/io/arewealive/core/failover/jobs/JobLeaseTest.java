package io.arewealive.core.failover.jobs;

import static io.arewealive.core.failover.jobs.JobCluster.JOB;
import static io.arewealive.core.failover.jobs.JobCluster.WRITER;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.core.failover.jobs.rules.JobDecision;
import io.arewealive.core.failover.jobs.rules.JobEntry;
import io.arewealive.core.failover.jobs.rules.ScheduledRun;
import io.arewealive.core.failover.lease.rules.LeaseTiming;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.internal.Attempt;
import io.arewealive.internal.Interruption;
import io.arewealive.internal.RunHistory;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of one node and the real store in virtual time. The test plays the other node, and expires leases. */
class JobLeaseTest {

    private final JobCluster cluster = new JobCluster();

    JobLeaseTest() {
        cluster.b.isPlayedByTest = true;
    }

    @ParameterizedTest
    @CsvSource({"1,,3", "10,,10", "50,,30", "120,,60", "3600,,300", "2,60,60", "3600,5,5", "60,1,2"})
    void runSurvivesAnyPauseWithinItsLeaseAndIsInterruptedBeforeExpiry(int interval, Integer option, int lease) {
        register(
                interval,
                option == null ? JobOptions.DEFAULT : JobOptions.DEFAULT.withLease(Duration.ofSeconds(option)));
        cluster.run(100);
        for (int phase = 0; phase < 10; phase++) {
            cluster.run(20 + phase * lease * 18);
            cluster.millis += lease * 1_000L;
        }
        cluster.run(10);
        assertEquals(List.of(), cluster.a.interruptions);

        long expiry = cluster.store.terms().get(0).millis();
        assertEquals(lease * (1 + 1 / 6.0 + 1 / 10.0) + 1, expiry / 1e3, 0.001);
        cluster.a.isConnected = false;
        cluster.run(expiry - lease * 100L + 10);
        assertEquals(List.of(Interruption.LEASE_LOST), cluster.a.interruptions);

        cluster.a.isConnected = true;
        cluster.a.rules.withdraw(JOB, cluster.nanos());
        cluster.a.rules.ended(JOB, Optional.empty(), Instant.EPOCH);
        cluster.run(100);
        cluster.run(500);
        assertEquals(RunState.FAILED, shownOutcome());
        assertEquals(List.of(), cluster.store.terms());
    }

    @ParameterizedTest
    @CsvSource({"1,,10", "3600,,300", "1,3,3", "1,1,2"})
    void longLeaseOfTheNodeRaisesOnlyTheDefaultOfARun(int interval, Integer option, int lease) {
        cluster.a.rules.setTiming(new LeaseTiming(Duration.ofSeconds(2)).lengthenedTo(Duration.ofSeconds(10)));
        register(
                interval,
                option == null ? JobOptions.DEFAULT : JobOptions.DEFAULT.withLease(Duration.ofSeconds(option)));
        cluster.run(200);

        assertEquals(
                lease * (1 + 1 / 6.0 + 1 / 10.0) + 1,
                cluster.store.terms().get(0).millis() / 1e3,
                0.001);
    }

    @ParameterizedTest
    @CsvSource({"1,,4800", "3600,,", "1,10,"})
    void runThatIsLeftBehindLosesOnlyWhatTheLongLeaseHasAdded(int interval, Integer option, Long millis) {
        cluster.a.rules.setTiming(new LeaseTiming(Duration.ofSeconds(2)).lengthenedTo(Duration.ofSeconds(10)));
        register(
                interval,
                option == null ? JobOptions.DEFAULT : JobOptions.DEFAULT.withLease(Duration.ofSeconds(option)));
        cluster.run(200);

        assertEquals(
                millis == null ? List.of() : List.of(millis),
                cluster.a.rules.leftBehind().stream()
                        .map(lease -> lease.timeToLive().toMillis())
                        .toList());
    }

    @ParameterizedTest
    @CsvSource({"true,,600", "true,5,5", "false,,3"})
    void debuggerRaisesOnlyTheDefaultOfTheOnlyNode(boolean isAlone, Integer option, int lease) {
        cluster.a.rules.allowForBreakpoints();
        cluster.a.isAlone = isAlone;
        register(1, option == null ? JobOptions.DEFAULT : JobOptions.DEFAULT.withLease(Duration.ofSeconds(option)));
        cluster.run(200);
        cluster.millis += lease * 1_000L;
        cluster.run(10);

        assertEquals(List.of(), cluster.a.interruptions);
        assertEquals(
                lease * (1 + 1 / 6.0 + 1 / 10.0) + 1,
                cluster.store.terms().get(0).millis() / 1e3,
                0.001);
    }

    @Test
    void debuggedRunIsInterruptedAtItsTimeLimitAndLeftBehindWithTheUsualLease() {
        cluster.a.rules.allowForBreakpoints();
        cluster.a.isAlone = true;
        register(1, JobOptions.DEFAULT.withTimeLimit(Duration.ofSeconds(10)));
        cluster.run(200);
        cluster.millis += 20_000;
        cluster.run(10);

        assertEquals(List.of(Interruption.TIME_LIMIT), cluster.a.interruptions);
        assertEquals(
                Duration.ofMillis(4_800), cluster.a.rules.leftBehind().get(0).timeToLive());
    }

    @Test
    void claimFromBeforeRecoveryBeginsNoRun() {
        register(3_600, JobOptions.DEFAULT);
        cluster.millis += 100;
        cluster.run(10);

        cluster.a.rules.leasesLost(nanos -> true);
        cluster.run(1_000);

        assertEquals(List.of(), cluster.begun);
        assertEquals(RunState.UNKNOWN, shownOutcome());
    }

    @Test
    void dueTimeIsNotLostIfLeaseExpiresBeforeRunBegins() {
        register(3_600, JobOptions.DEFAULT);
        cluster.millis += 100;
        cluster.run(10);
        assertEquals(RunState.RUNNING, shownOutcome());
        cluster.store.expire(1, 0, WRITER);

        cluster.run(1_000);

        assertEquals(List.of(new JobDecision.Begin(JOB, Instant.ofEpochSecond(3_600), 1, 2)), cluster.begun);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nextRunWaitsForExitProofOrExpiryEvenIfNodeIsOnlineAgain(boolean hasProof) {
        cluster.apply(JobCommands.of(
                new JobDecision.ClaimRun(0, JobEntry.absent(JOB), runOfOther(true), "other", Duration.ofSeconds(5))));
        register(2, JobOptions.DEFAULT);
        cluster.b.state = NodeState.OFFLINE;
        cluster.run(10_000);
        assertEquals(List.of(), cluster.begun);

        cluster.b.state = NodeState.ONLINE;
        if (hasProof) {
            cluster.a.rules.processEnded("other");
            cluster.run(10);
        } else {
            cluster.store.expire(1, 0, WRITER);
        }
        assertEquals(RunState.UNKNOWN, shownOutcome());
        cluster.run(100);
        assertEquals(1, cluster.begun.size());
    }

    @Test
    void runOfEarlierVersionCountsUntilItsNodeWasAwayForALease() {
        writeAsEarlierVersion();
        register(2, JobOptions.DEFAULT);
        for (int pause = 0; pause < 3; pause++) {
            cluster.b.state = NodeState.ONLINE;
            cluster.run(6_000);
            cluster.b.state = NodeState.OFFLINE;
            cluster.run(3_000);
        }
        assertEquals(List.of(), cluster.begun);

        cluster.run(2_000);
        assertEquals(1, cluster.begun.size());
    }

    @Test
    void runIsInterruptedIfEarlierVersionBeginsAnother() {
        register(2, JobOptions.DEFAULT);
        cluster.run(100);
        writeAsEarlierVersion();
        cluster.run(10);
        assertEquals(List.of(Interruption.LEASE_LOST), cluster.a.interruptions);

        cluster.a.rules.ended(JOB, Optional.empty(), Instant.EPOCH);
        cluster.run(5_000);
        assertEquals(List.of(), cluster.store.terms());
        assertEquals(1, cluster.begun.size());
    }

    /** Registers the job, and advances to its first due time. */
    private void register(int intervalSeconds, JobOptions options) {
        cluster.a.register(Schedule.every(Duration.ofSeconds(intervalSeconds)), options);
        cluster.millis = intervalSeconds * 1_000L;
    }

    private void writeAsEarlierVersion() {
        cluster.store.apply(
                new KvWrite.Set(JobRecords.RUNS.key(JOB), JobRecords.RUNS.write(runOfOther(false)), 0), WRITER);
    }

    private ScheduledRun runOfOther(boolean isLeased) {
        return new ScheduledRun(
                "every 2s",
                Instant.EPOCH,
                cluster.b.id,
                "b",
                1,
                RunState.RUNNING,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                isLeased,
                Attempt.FIRST,
                RunHistory.EMPTY,
                Optional.empty(),
                false);
    }

    private RunState shownOutcome() {
        return cluster.shown().lastRuns().get(0).outcome();
    }
}
