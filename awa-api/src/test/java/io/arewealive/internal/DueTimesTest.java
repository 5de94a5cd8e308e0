package io.arewealive.internal;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DueTimesTest {

    private static final ZoneId BERLIN = ZoneId.of("Europe/Berlin");

    /** In Berlin the clock goes from 2:00 to 3:00 on 29 March 2026, and from 3:00 to 2:00 on 25 October. */
    @ParameterizedTest
    @Tag("C19")
    @CsvSource({
        "30 2 * * *,    2026-03-28T03:00+01:00, 2026-03-29T03:00+02:00, 2026-03-30T02:30+02:00",
        "0 2 * * *,     2026-03-28T03:00+01:00, 2026-03-29T03:00+02:00, 2026-03-30T02:00+02:00",
        "30 2 * * *,    2026-10-24T03:00+02:00, 2026-10-25T02:30+02:00, 2026-10-26T02:30+01:00",
        "0 3 * * *,     2026-10-24T03:00+02:00, 2026-10-25T03:00+01:00, 2026-10-26T03:00+01:00",
        "*/30 * * * *,  2026-10-25T02:10+02:00, 2026-10-25T02:30+02:00, 2026-10-25T02:00+01:00",
        "0 * * * *,     2026-10-25T02:10+01:00, 2026-10-25T03:00+01:00, 2026-10-25T04:00+01:00",
        "*/20 * * * *,  2026-03-29T01:30+01:00, 2026-03-29T01:40+01:00, 2026-03-29T03:00+02:00",
        "0 0 0/1 * * *, 2026-10-25T02:00+02:00, 2026-10-25T02:00+01:00, 2026-10-25T03:00+01:00",
        "0 0 * * */2,   2026-01-04T00:00+01:00, 2026-01-06T00:00+01:00, 2026-01-08T00:00+01:00",
        "0 */60 * * * *, 2026-01-01T00:00+01:00, 2026-01-01T01:00+01:00, 2026-01-01T02:00+01:00",
        "0 12 * * 0,    2026-03-24T12:00+01:00, 2026-03-29T12:00+02:00, 2026-04-05T12:00+02:00",
        "0 3 1-7 * */7, 2026-01-05T00:00+01:00, 2026-02-01T03:00+01:00, 2026-03-01T03:00+01:00",
        "0 0 */2 * 1,   2026-01-06T00:00+01:00, 2026-01-19T00:00+01:00, 2026-02-09T00:00+01:00",
        "0 0 13 * 5,    2026-01-02T12:00+01:00, 2026-01-09T00:00+01:00, 2026-01-13T00:00+01:00",
        "0 0 29 2 *,    2026-01-01T00:00+01:00, 2028-02-29T00:00+01:00, 2032-02-29T00:00+01:00",
        "*/20 0 0 * * *, 2026-01-01T00:00:20+01:00, 2026-01-01T00:00:40+01:00, 2026-01-02T00:00+01:00",
        "@daily,        2026-01-01T00:00+01:00, 2026-01-02T00:00+01:00, 2026-01-03T00:00+01:00"
    })
    void findsNextDueTimes(String cron, OffsetDateTime after, OffsetDateTime next, OffsetDateTime then) {
        var times = times(new Schedule.Cron(cron, BERLIN, true));
        assertEquals(next.toInstant(), times.after(after.toInstant()));
        assertEquals(then.toInstant(), times.after(next.toInstant()));
        assertEquals(next.toInstant(), upTo(times, next.toInstant()));
        assertEquals(next.toInstant(), upTo(times, then.toInstant().minusMillis(1)));
    }

    /** Searches in both directions return the same due times, around the clock changes of a year. */
    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"*/20 0-3 * * *", "15 */5 * * *", "@hourly", "30 2 * * *", "0 0 1 * *", "0 3 1-7 * */7"})
    void findsSameDueTimesBackwardAndForward(String cron) {
        for (String name : List.of("Europe/Berlin", "America/New_York", "Africa/Cairo", "Australia/Lord_Howe")) {
            ZoneId zone = ZoneId.of(name);
            var times = times(new Schedule.Cron(cron, zone, true));
            Instant newYear = Instant.parse("2025-01-01T00:00:00Z");
            Instant spring = zone.getRules().nextTransition(newYear).getInstant();
            Instant autumn = zone.getRules().nextTransition(spring).getInstant();
            for (Instant around : List.of(newYear, spring, autumn)) {
                Instant former = upTo(times, around.minus(Duration.ofDays(2)));
                while (former.isBefore(around.plus(Duration.ofDays(2)))) {
                    Instant due = times.after(former);
                    String where = zone + " " + due;
                    assertTrue(due.isAfter(former), where);
                    assertEquals(former, upTo(times, due.minusMillis(1)), where);
                    assertEquals(due, upTo(times, due), where);
                    former = due;
                }
            }
        }
    }

    /** All nodes calculate the same due times, whenever they were started. */
    @Test
    void alignsIntervalToEpoch() {
        DueTimes times = times(Schedule.every(Duration.ofSeconds(7)));
        assertEquals(Instant.ofEpochSecond(14), times.after(Instant.ofEpochSecond(7)));
        assertEquals(Instant.ofEpochSecond(14), times.after(Instant.ofEpochSecond(13)));
        assertEquals(Instant.ofEpochSecond(14), upTo(times, Instant.ofEpochSecond(20)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nightly", "61 * * * *", "* * *"})
    void rejectsInvalidExpressionAndExplainsFormat(String cron) {
        var wrong = new Schedule.Cron(cron, BERLIN, true);
        var refusal = assertThrows(IllegalArgumentException.class, () -> times(wrong));
        assertTrue(refusal.getMessage().contains("five fields are minute"), refusal::getMessage);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0 0 30 2 *", "0 0 2 30W 2 *"})
    void rejectsDateThatNeverOccurs(String cron) {
        var never = new Schedule.Cron(cron, BERLIN, true);
        var refusal = assertThrows(IllegalArgumentException.class, () -> times(never));
        assertTrue(refusal.getMessage().contains("is never due"), refusal::getMessage);
    }

    /** In 2025, 1 February and 31 May are Saturdays, and 30 March, 31 August and 30 November are Sundays. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "30W * *    | 01-30 03-31 04-30 05-30 06-30 07-30 08-29 09-30 10-30 11-28 12-30",
                "31W * *    | 01-31 03-31 05-30 07-31 08-29 10-31 12-31",
                "29W 1-3 ?  | 01-29 03-28",
                "1W 2,6 *   | 02-03 06-02",
                "30W * FRI  | 05-30 08-29 11-28",
                "15W 2,6 *  | 02-14 06-16",
                "LW 2,5,8 * | 02-28 05-30 08-29",
                "L-30 1-5 * | 01-01 03-01 05-01",
                "15,L 2 *   | 02-15 02-28",
                "* * FRI-MON | 01-03 01-04 01-05 01-06 01-10",
                "L-2 1,2 *  | 01-29 02-26",
                "* * 5#5    | 01-31 05-30 08-29 10-31",
                "* 1-3 5L   | 01-31 02-28 03-28"
            })
    void findsRelativeDaysInMonthsOfAnyLength(String days, String dates) {
        var times = times(new Schedule.Cron("0 0 2 " + days, ZoneOffset.UTC, true));
        Instant former = upTo(times, Instant.parse("2025-01-01T00:00:00Z"));

        for (String date : dates.split(" ", -1)) {
            Instant due = Instant.parse("2025-" + date + "T02:00:00Z");
            assertEquals(due, times.after(former));
            assertEquals(former, upTo(times, due.minusMillis(1)));
            former = due;
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 /6 * * *",
                "0 +3 * * *",
                "0 003 * * *",
                "0 3/8/ * * *",
                "0 0 0 * * L",
                "0 0 0 3L * *",
                "0 0 0 * * 1,?"
            })
    void acceptsUnusualExpressionsOfStoredJobs(String cron) {
        assertDoesNotThrow(() -> times(Schedule.cron(cron, BERLIN)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"every 1.5s", "every 168h", "1m30s after each run", "0 2 * * * Europe/Berlin", "@daily -05:00"})
    void readsStoredSchedule(String text) {
        assertEquals(Optional.of(text), DueTimes.parse(text).map(DueTimes::text));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "UTC", "every moon", "every 0s", "0 2 * * * Mars/Olympus", "61 * * * * UTC"})
    void leavesUnreadableScheduleUnknown(String text) {
        assertEquals(Optional.empty(), DueTimes.parse(text));
    }

    private static DueTimes times(Schedule schedule) {
        return DueTimes.of(schedule, JobOptions.DEFAULT);
    }

    /** Returns the due time of the run that makes up for ten years. */
    private static Instant upTo(DueTimes times, Instant moment) {
        return NextRun.scheduled(times, true, moment.minus(Duration.ofDays(3_650)), moment)
                .due();
    }
}
