package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.Schedule;
import io.arewealive.failover.ScheduleStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NextRunsTest {

    private final NextRuns nextRuns = new NextRuns();

    @ParameterizedTest
    @ValueSource(longs = {1_000, 1_500, 90_000, 3_600_000, 5_400_001, 7 * 86_400_000L})
    void followsIntervalFromRunToRun(long millis) {
        String schedule = Schedule.every(Duration.ofMillis(millis)).toString();

        for (long run = 1; run <= 3; run++) {
            assertEquals(
                    Optional.of(Instant.ofEpochMilli((run + 1) * millis)),
                    next(schedule, Instant.ofEpochMilli(run * millis)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "0 2 * * *,     Europe/Berlin, 2026-01-02T01:00:00Z",
        "*/5 * * * * *, UTC,           2026-01-01T12:00:05Z",
        "@daily,        -05:00,        2026-01-02T05:00:00Z"
    })
    void evaluatesCronExpressionInItsZone(String expression, ZoneId zone, Instant expected) {
        assertEquals(
                Optional.of(expected),
                next(Schedule.cron(expression, zone).toString(), Instant.parse("2026-01-01T12:00:00Z")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "UTC", "every moon", "every 0s", "0 2 * * * Mars/Olympus", "61 * * * * UTC"})
    void leavesUnreadableScheduleUnknown(String schedule) {
        assertEquals(Optional.empty(), next(schedule, Instant.EPOCH));
    }

    private Optional<Instant> next(String schedule, Instant due) {
        var run = new ScheduleStatus(
                "report",
                schedule,
                due,
                "web-1",
                ScheduleStatus.RunState.DONE,
                due,
                Optional.empty(),
                Optional.empty());
        return nextRuns.addTo(List.of(run)).get(0).next();
    }
}
