package io.arewealive.core.failover.leadership;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.failover.Schedule;
import io.arewealive.test.InMemoryAwa;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the due times of the in-memory node, which has its own cron parser, with those of the core. */
class InMemoryCronTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    /** Shortly before and within both changes of daylight saving time, and before a leap day. */
    private static final List<String> STARTS =
            List.of("2030-03-30T23:10:00Z", "2030-10-26T23:10:00Z", "2030-10-27T01:10:00.5Z", "2032-02-27T22:59:59Z");

    private static final int RUNS = 8;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "30 2 * * *",
                "0,45 1-3 * * *",
                "*/20 * * * *",
                "15 */2 * * *",
                "5/25 2 * * *",
                "0 3 13 * FRI",
                "0 3 1-7 * */7",
                "0 3 */10 * mon-wed",
                "0 0 29 2 *",
                "0 6 * JAN,jul 7",
                "0 6 * * 5-7",
                "*/20 * * * * *",
                "0 0 3 13 * FRI",
                "0 30 2 ? * SUN",
                "0 0 9-17/4 * * MON-FRI",
                "0 0 6 * * SAT-SUN",
                "0 0 6 * * SUN-TUE",
                "0 0 6 * * */2",
                "0 0 0 L * ?",
                "@hourly",
                "@daily",
                "@weekly",
                "@monthly",
                "@yearly"
            })
    void hasSameDueTimesAsCore(String expression) {
        var schedule = new Schedule.Cron(expression, BERLIN, true);
        var core = new CronTimes(schedule);
        for (Instant start : STARTS.stream().map(Instant::parse).toList()) {
            List<Instant> expected = Stream.iterate(
                            start, time -> core.after(time).orElseThrow())
                    .skip(1)
                    .limit(RUNS)
                    .toList();
            List<Instant> runs = new ArrayList<>();
            try (var awa = new InMemoryAwa(start)) {
                awa.failover().schedule("job", schedule, runs::add);
                awa.advanceClock(Duration.between(start, expected.get(RUNS - 1)));
            }
            assertEquals(expected, runs);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "* * * *",
                "60 * * * *",
                "0 24 * * *",
                "0 0 0 * *",
                "0 0 30 2 *",
                "*/0 * * * *",
                "0 0 * * FOO",
                "@never"
            })
    void rejectsWhatCoreRejects(String expression) {
        var schedule = new Schedule.Cron(expression, BERLIN, true);
        assertThrows(IllegalArgumentException.class, () -> new CronTimes(schedule));
        try (var awa = new InMemoryAwa()) {
            assertThrows(IllegalArgumentException.class, () -> awa.failover().schedule("job", schedule, due -> {}));
        }
    }
}
