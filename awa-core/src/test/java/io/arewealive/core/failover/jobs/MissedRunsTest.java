package io.arewealive.core.failover.jobs;

import static io.arewealive.core.failover.jobs.JobCluster.JOB;
import static io.arewealive.failover.JobOptions.DEFAULT;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.JobState;
import io.arewealive.failover.Schedule;
import io.arewealive.kv.KvWrite;
import io.arewealive.status.NodeState;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which due times count as missed. */
@Tag("C19")
class MissedRunsTest {
    private static final Schedule NIGHTLY = Schedule.cron("0 2 * * *", ZoneOffset.UTC);

    private final JobCluster cluster = new JobCluster();
    private final JobCluster.Instance a = cluster.a;
    private final JobCluster.Instance b = cluster.b;

    @ParameterizedTest
    @CsvSource({"true, 0, 1, RUNNING", "false, 0, 0, WAITING", "true, 1, 1, RUNNING", "true, 2, 0, LOST"})
    void firstRunIsMadeUpUnlessALostNodeMayHaveBegunIt(boolean catchesUp, int recoveryHour, int runs, JobState state) {
        Schedule schedule = catchesUp ? NIGHTLY : NIGHTLY.skippingMissed();
        a.register(schedule, DEFAULT);
        cluster.runAt(1);
        assertEquals(Optional.of(Instant.ofEpochSecond(7_200)), cluster.job().next());
        a.restart();
        cluster.skippedUntil = Instant.ofEpochSecond(recoveryHour * 3_600L);
        cluster.runAt(5);
        b.register(schedule, DEFAULT);
        cluster.run(6_000);

        assertEquals(runs, cluster.begun.size());
        assertEquals(state, cluster.job().state());
        assertEquals(state == JobState.LOST ? List.of("lost") : List.of(), cluster.alerts());
    }

    @ParameterizedTest
    @CsvSource({"2, 1", "4, 1", "9, 1", "11, 2"})
    void changeOfScheduleDoesNotRepeatRunOfToday(int newHour, int runs) {
        runOnce();
        a.restart();
        cluster.runAt(10);
        a.register(Schedule.cron("0 0 " + newHour + " * * *", ZoneOffset.UTC), DEFAULT);
        cluster.runAt(23);

        assertEquals(runs, cluster.begun.size());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void deletedRecordOfRunDoesNotRepeatIt(boolean restarts) {
        runOnce();
        cluster.store.apply(new KvWrite.Unset(JobRecords.RUNS.key(JOB)), JobCluster.WRITER);
        if (restarts) {
            a.restart();
            a.register(NIGHTLY, DEFAULT);
        }
        cluster.runAt(3);
        cluster.runAt(26);

        assertEquals(List.of("2h#1", "26h#1"), cluster.runs());
    }

    @Test
    void reportsDifferentSchedulesAndReturnsToTheRemainingOne() {
        a.register(NIGHTLY, DEFAULT);
        cluster.run(500);
        b.register(Schedule.every(Duration.ofHours(1)), DEFAULT);
        cluster.runAt(1);
        b.succeed();
        assertEquals(Map.of(JOB, "b uses \"every 1h\", a uses \"0 2 * * * Z\""), a.rules.conflicts());
        assertEquals("every 1h", cluster.job().schedule());
        b.state = NodeState.LEFT;
        cluster.run(500);

        assertEquals(NIGHTLY.toString(), cluster.job().schedule());
    }

    @Test
    void recoveryDoesNotPostponeFixedDelay() {
        a.register(Schedule.every(Duration.ofHours(24)), DEFAULT.withFixedDelay());
        cluster.runAt(20);
        cluster.skippedUntil = cluster.now();
        cluster.runAt(24);

        assertEquals(List.of("24h#1"), cluster.runs());
    }

    @Test
    void firstRunOfNewScheduleIsMadeUpAfterLastRunOfFormerOne() {
        a.register(Schedule.every(Duration.ofHours(1)), DEFAULT);
        cluster.run(500);
        b.register(NIGHTLY, DEFAULT);
        cluster.run(500);
        cluster.runAt(1);
        a.succeed();
        a.restart();
        b.restart();
        cluster.runAt(5);
        b.register(NIGHTLY, DEFAULT);
        cluster.run(500);

        assertEquals(List.of("1h#1", "2h#1"), cluster.runs());
    }

    private void runOnce() {
        a.register(NIGHTLY, DEFAULT);
        cluster.runAt(1);
        cluster.runAt(2);
        a.succeed();
    }
}
