package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import io.arewealive.internal.DueTimes;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.scheduling.support.CronExpression;

/** Compares six-field expressions with Spring's own implementation. */
class SpringCronTest {
    private static final List<String> WEEKDAYS = List.of("SUN", "mon", "TUE", "WED", "THU", "Fri", "SAT", "SUN");

    private final Random random = new Random(Long.getLong("test.seed", 1));

    @Test
    @Tag("slow")
    void generatedExpressionsHaveTheTimesOfSpring() {
        List<String> different = new ArrayList<>();
        int compared = 0;
        for (int i = 0; i < 5_000; i++) {
            String cron = String.join(
                    " ",
                    field(() -> range(0, 59)),
                    field(() -> range(0, 59)),
                    field(() -> range(0, 23)),
                    field(this::day),
                    field(() -> range(1, 12)),
                    field(this::weekday));
            CronExpression spring = CronExpression.parse(cron);
            for (int start = 0; start < 4; start++) {
                Instant from = Instant.ofEpochSecond(random.nextLong(1_700_000_000, 2_000_000_000));
                ZonedDateTime expected = spring.next(from.atZone(ZoneOffset.UTC));
                if (expected != null) {
                    Instant found = times(cron, ZoneOffset.UTC).after(from);
                    compared++;
                    if (!found.equals(expected.toInstant())) {
                        different.add(cron + " after " + from + ": " + found + ", not " + expected + "\n");
                    }
                }
            }
        }
        assertEquals(List.of(), different.stream().limit(20).toList(), different.size() + " differences");
        assertTrue(compared > 18_000, compared + " comparisons");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0 0 0/1 * * *",
                "0 0 0-23 * * *",
                "0 */60 * * * *",
                "0 0 */24 * * *",
                "0 0/20 * * * *",
                "0 15 */2 * * *"
            })
    void intervalsCrossClockChangesAsInSpring(String cron) {
        ZoneId zone = ZoneId.of("Europe/Berlin");
        for (String start : List.of("2026-03-28T23:00:00Z", "2026-10-24T23:00:00Z")) {
            ZonedDateTime time = Instant.parse(start).atZone(zone);
            for (int run = 0; run < 12; run++) {
                ZonedDateTime next = CronExpression.parse(cron).next(time);
                assertEquals(next.toInstant(), times(cron, zone).after(time.toInstant()));
                time = next;
            }
        }
    }

    private static DueTimes times(String cron, ZoneId zone) {
        return DueTimes.of(Schedule.cron(cron, zone), JobOptions.DEFAULT);
    }

    private String field(Supplier<String> part) {
        return random.nextInt(3) == 0
                ? "*"
                : Stream.generate(part).limit(random.nextInt(1, 4)).collect(Collectors.joining(","));
    }

    private String range(int min, int max) {
        int first = random.nextInt(min, max + 1);
        String step = "/" + random.nextInt(1, max + 3);
        String range = first + "-" + random.nextInt(first, max + 1);
        return oneOf("" + first, range, range + step, first + step, "*" + step);
    }

    private String day() {
        return random.nextBoolean()
                ? range(1, 31)
                : oneOf("L", "LW", "L-" + random.nextInt(1, 28), random.nextInt(1, 28) + "W");
    }

    private String weekday() {
        int number = random.nextInt(8);
        String day = oneOf("" + number, WEEKDAYS.get(number));
        return random.nextBoolean()
                ? range(0, 7)
                : oneOf(day, day + "-SUN", day + "L", day + "#" + random.nextInt(1, 6));
    }

    private String oneOf(String... texts) {
        return texts[random.nextInt(texts.length)];
    }
}
