package io.arewealive.test;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The example of docs/testing.md. */
class InMemoryAwaExampleTest {

    @Test
    void writesOneReportEachNight() {
        try (var awa = new InMemoryAwa(Instant.parse("2030-05-01T12:00:00Z"))) {
            List<String> reports = new ArrayList<>();
            Schedule nightly = Schedule.cron("0 2 * * *", ZoneOffset.UTC);
            awa.schedule("report", nightly, due -> reports.add(due.toString()));

            awa.advanceClock(Duration.ofDays(2));

            assertEquals(List.of("2030-05-02T02:00:00Z", "2030-05-03T02:00:00Z"), reports);
        }
    }
}
