package io.arewealive.core.failover.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.failover.rules.ClusterSnapshot.ObservedNode;
import io.arewealive.core.failover.rules.ClusterSnapshot.StoredRun;
import io.arewealive.failover.JobOptions;
import io.arewealive.failover.ScheduleStatus.RunState;
import io.arewealive.node.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("C19")
class ScheduleRulesTest {

    private static final NodeId SELF = new NodeId(new UUID(1, 1));
    private static final NodeId OTHER = new NodeId(new UUID(1, 2));
    private static final Instant MIDNIGHT = Instant.parse("2026-03-10T00:00:00Z");

    private final ScheduleRules rules = new ScheduleRules(1, "", new LeaseTiming(Duration.ofSeconds(2)));

    /** The job ran at 2:00 by the schedule of the previous release. At 10:00 the node was started with a different schedule. */
    @ParameterizedTest
    @CsvSource({"2, false", "4, false", "9, false", "11, true"})
    void changeOfScheduleDoesNotRepeatRunOfToday(int newHour, boolean runsToday) {
        rules.enter("report", "new", daily(newHour), true, JobOptions.DEFAULT, hour(10));

        boolean runs = false;
        for (int minute = 0; minute < 14 * 60; minute++) {
            Instant now = hour(10).plus(Duration.ofMinutes(minute));
            runs |=
                    rules
                            .decide(
                                    snapshotAfterRun("old", hour(2)),
                                    Map.of(),
                                    Duration.between(MIDNIGHT, now).toNanos(),
                                    now)
                            .stream()
                            .anyMatch(Decision.ClaimRun.class::isInstance);
        }

        assertEquals(runsToday, runs);
    }

    @ParameterizedTest
    @CsvSource({"25, true", "26, false", "27, false"})
    void runThatWasDueBeforeARecoveryIsNotMadeUp(int recoveryHour, boolean runs) {
        rules.enter("report", "daily", daily(2), true, JobOptions.DEFAULT, hour(0));

        rules.skipUntil(hour(recoveryHour));

        assertEquals(
                runs,
                !rules.decide(snapshotAfterRun("daily", hour(2)), Map.of(), 0, hour(28))
                        .isEmpty());
    }

    @Test
    void reportsNodesWithDifferentSchedules() {
        rules.enter("report", "new", daily(4), true, JobOptions.DEFAULT, hour(1));

        assertEquals(Map.of(), rules.conflicts(snapshotAfterRun("new", hour(2))));
        assertEquals(
                Map.of(),
                rules.conflicts(snapshotAfterRun("old", hour(0))),
                "the run was due before this node registered its schedule");
        String conflict = rules.conflicts(snapshotAfterRun("old", hour(2))).get("report");
        assertTrue(conflict.contains("\"old\"") && conflict.contains("\"new\""), conflict);
    }

    private static Instant hour(int hour) {
        return MIDNIGHT.plus(Duration.ofHours(hour));
    }

    private static DueTimes daily(int hour) {
        return new DueTimes() {
            @Override
            public Optional<Instant> after(Instant moment) {
                Instant first = hour(hour).minus(Duration.ofDays(10));
                while (!first.isAfter(moment)) {
                    first = first.plus(Duration.ofDays(1));
                }
                return Optional.of(first);
            }

            @Override
            public Optional<Instant> upTo(Instant moment) {
                return after(moment).map(next -> next.minus(Duration.ofDays(1)));
            }
        };
    }

    private static ClusterSnapshot snapshotAfterRun(String schedule, Instant due) {
        var run = new ScheduledRun(
                schedule, due, OTHER, "db-2", 1, RunState.DONE, due, Optional.of(due), Optional.empty(), true);
        return new ClusterSnapshot(
                SELF,
                "db-1",
                true,
                new TreeMap<>(),
                new TreeMap<>(Map.of("report", new StoredRun(run, 1))),
                Set.of(),
                Map.of(
                        SELF,
                        new ObservedNode("db-1", true, true, false),
                        OTHER,
                        new ObservedNode("db-2", true, false, false)),
                true);
    }
}
