package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.command.CommandId;
import io.arewealive.core.consensus.CommandResult;
import io.arewealive.core.consensus.keyvalue.KvState;
import io.arewealive.core.consensus.keyvalue.WriteContext;
import io.arewealive.core.consensus.state.Command;
import io.arewealive.core.failover.rules.ClusterSnapshot;
import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.rules.Decision;
import io.arewealive.core.failover.rules.LeaseTiming;
import io.arewealive.core.failover.rules.ScheduleRules;
import io.arewealive.core.failover.rules.ScheduledRun;
import io.arewealive.core.records.RecordSnapshot;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.kv.KvWrite;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of one node and the real store in virtual time. The test plays the other node, and expires leases. */
class JobLeaseTest {

    private static final NodeId SELF = new NodeId(new UUID(1, 1));
    private static final NodeId OTHER = new NodeId(new UUID(1, 2));
    private static final WriteContext WRITER = new WriteContext("", 0, 1 << 20, change -> {}, lease -> {});
    private static final String JOB = "report";

    private final KvState store = new KvState();
    private final ScheduleRules rules = new ScheduleRules(1, "own", new LeaseTiming(Duration.ofSeconds(2)));
    private final List<Decision.Begin> begun = new ArrayList<>();
    private long millis;
    private boolean isInterrupted;
    private boolean isConnected = true;
    private boolean isOtherOnline = true;

    @ParameterizedTest
    @CsvSource({"1,,3", "10,,10", "3600,,30", "2,60,60", "60,1,2"})
    void runSurvivesAnyPauseWithinItsLeaseAndIsInterruptedBeforeExpiry(int interval, Integer option, int lease) {
        register(
                interval,
                option == null ? JobOptions.DEFAULT : JobOptions.DEFAULT.withLease(Duration.ofSeconds(option)));
        run(100);
        for (int phase = 0; phase < 10; phase++) {
            run(20 + phase * lease * 18);
            millis += lease * 1_000L;
        }
        run(10);
        assertFalse(isInterrupted);

        long expiry = store.terms().get(0).millis();
        assertEquals(lease * (1 + 1 / 6.0 + 1 / 10.0) + 1, expiry / 1e3, 0.001);
        isConnected = false;
        run(expiry - lease * 100L + 10);
        assertTrue(isInterrupted);

        isConnected = true;
        rules.withdraw(JOB);
        rules.ended(JOB, RunState.DONE, Optional.empty(), Instant.EPOCH);
        run(100);
        assertEquals(RunState.FAILED, shownOutcome());
        assertEquals(List.of(), store.terms());
    }

    @Test
    void dueTimeIsNotLostIfLeaseExpiresBeforeRunBegins() {
        register(3_600, JobOptions.DEFAULT);
        millis += 100;
        run(10);
        assertEquals(RunState.RUNNING, shownOutcome());
        store.expire(1, 0, WRITER);

        run(1_000);

        assertEquals(List.of(new Decision.Begin(JOB, Instant.ofEpochSecond(3_600), 2)), begun);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nextRunWaitsForExitProofOrExpiryEvenIfNodeIsOnlineAgain(boolean hasProof) {
        apply(new Decision.ClaimRun(0, Duration.ZERO, JOB, runOfOther(true), 0, "other", Duration.ofSeconds(5)));
        register(2, JobOptions.DEFAULT);
        isOtherOnline = false;
        run(10_000);
        assertEquals(List.of(), begun);

        isOtherOnline = true;
        if (hasProof) {
            rules.processEnded("other");
            run(10);
        } else {
            store.expire(1, 0, WRITER);
        }
        assertEquals(RunState.UNKNOWN, shownOutcome());
        run(100);
        assertEquals(1, begun.size());
    }

    @Test
    void runOfEarlierVersionCountsUntilItsNodeWasAwayForALease() {
        writeAsEarlierVersion();
        register(2, JobOptions.DEFAULT);
        for (int pause = 0; pause < 3; pause++) {
            isOtherOnline = true;
            run(6_000);
            isOtherOnline = false;
            run(3_000);
        }
        assertEquals(List.of(), begun);

        run(2_000);
        assertEquals(1, begun.size());
    }

    @Test
    void runIsInterruptedIfEarlierVersionBeginsAnother() {
        register(2, JobOptions.DEFAULT);
        run(100);
        writeAsEarlierVersion();
        run(10);
        assertTrue(isInterrupted);

        rules.ended(JOB, RunState.DONE, Optional.empty(), Instant.EPOCH);
        run(5_000);
        assertEquals(List.of(), store.terms());
        assertEquals(1, begun.size());
    }

    /** Registers the job, and advances to its first due time. */
    private void register(int intervalSeconds, JobOptions options) {
        rules.enter(
                JOB, "interval", new IntervalTimes(Duration.ofSeconds(intervalSeconds)), true, options, Instant.EPOCH);
        millis = intervalSeconds * 1_000L;
    }

    private void writeAsEarlierVersion() {
        store.apply(
                new KvWrite.Set(LeadershipRecords.RUNS.key(JOB), LeadershipRecords.RUNS.write(runOfOther(false)), 0),
                WRITER);
    }

    private static ScheduledRun runOfOther(boolean isLeased) {
        return new ScheduledRun(
                "interval",
                Instant.EPOCH,
                OTHER,
                "b",
                1,
                RunState.RUNNING,
                Instant.EPOCH,
                Optional.empty(),
                Optional.empty(),
                isLeased);
    }

    private RunState shownOutcome() {
        return LeadershipView.of(RecordSnapshot.of(store), true)
                .schedules()
                .get(0)
                .outcome();
    }

    private void run(long durationMillis) {
        for (long end = millis + durationMillis; millis < end; millis += 10) {
            RecordSnapshot records = RecordSnapshot.of(store);
            var snapshot = new ClusterSnapshot(
                    SELF,
                    "a",
                    true,
                    new TreeMap<>(),
                    LeadershipStates.of(records).runs(),
                    Set.of(),
                    Map.of(OTHER, new ObservedNode("b", isOtherOnline, false, false)),
                    isConnected);
            rules.decide(snapshot, RunLeases.of(records), millis * 1_000_000, Instant.ofEpochMilli(millis))
                    .forEach(this::execute);
        }
    }

    private void execute(Decision decision) {
        if (decision instanceof Decision.Begin begin) {
            begun.add(begin);
        } else if (decision instanceof Decision.Interrupt) {
            isInterrupted = true;
        } else if (isConnected) {
            apply((Decision.Write) decision);
        }
    }

    private void apply(Decision.Write write) {
        CommandResult result = store.apply(((Command.Write) LeadershipCommands.command(write)).write(), WRITER);
        rules.written(write.number(), result.outcome(CommandId.madeAt(0), false));
    }
}
