package io.arewealive.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.arewealive.failover.JobOptions;
import io.arewealive.failover.Schedule;
import java.time.Duration;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TimeZone;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.core.annotation.MergedAnnotation;

class JobAttributesTest {

    private static final JobOptions PLAIN = JobOptions.DEFAULT.withRetries(0, Duration.ofSeconds(10));
    private static final Duration MINUTE = Duration.ofMinutes(1);

    /** Each text becomes a placeholder. */
    private static JobAttributes job(Map<String, Object> given) {
        Map<String, Object> attributes = new HashMap<>(given);
        attributes.replaceAll((name, value) -> value instanceof String ? "$" + value : value);
        attributes.put("name", "report");
        return new JobAttributes(
                MergedAnnotation.of(ClusterScheduled.class, attributes).synthesize(), text -> text.replace("$", ""));
    }

    static Stream<Arguments> options() {
        return Stream.of(
                Arguments.of(Map.of("fixedRate", "1m", "fixedDelay", ""), PLAIN),
                Arguments.of(Map.of("fixedDelay", "1m"), PLAIN.withFixedDelay()),
                Arguments.of(Map.of("lease", "PT1M"), PLAIN.withLease(MINUTE)),
                Arguments.of(Map.of("timeLimit", "1m"), PLAIN.withTimeLimit(MINUTE)),
                Arguments.of(Map.of("retries", 3, "retryDelay", "1m"), PLAIN.withRetries(3, MINUTE)),
                Arguments.of(Map.of("rerunIfLost", true), PLAIN.withRerunIfLost()));
    }

    @ParameterizedTest
    @MethodSource("options")
    void eachAttributeSetsOnlyItsOption(Map<String, Object> attributes, JobOptions expected) {
        assertEquals(expected, job(attributes).options());
    }

    static Stream<Arguments> schedules() {
        Schedule daily = Schedule.cron("@daily", ZoneId.of("UTC"));
        return Stream.of(
                Arguments.of(Map.of("cron", "@daily"), daily),
                Arguments.of(Map.of("cron", "@daily", "skipMissed", true), daily.skippingMissed()),
                Arguments.of(
                        Map.of("cron", "@daily", "zone", "Asia/Tokyo"),
                        Schedule.cron("@daily", ZoneId.of("Asia/Tokyo"))),
                Arguments.of(Map.of("cron", "", "fixedRate", "60000"), Schedule.every(MINUTE)),
                Arguments.of(
                        Map.of("fixedDelay", "1m", "skipMissed", true),
                        Schedule.every(MINUTE).skippingMissed()),
                Arguments.of(Map.of("cron", "-"), null));
    }

    @ParameterizedTest
    @MethodSource("schedules")
    void scheduleDoesNotDependOnTheZoneOfTheHost(Map<String, Object> attributes, Schedule expected) {
        TimeZone before = TimeZone.getDefault();
        TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
        try {
            assertEquals(Optional.ofNullable(expected), job(attributes).schedule());
        } finally {
            TimeZone.setDefault(before);
        }
    }

    @Test
    void jobNeedsExactlyOneSchedule() {
        assertThrows(IllegalArgumentException.class, job(Map.of())::schedule);
        assertThrows(IllegalArgumentException.class, job(Map.of("cron", "@daily", "fixedRate", "1m"))::schedule);
    }
}
