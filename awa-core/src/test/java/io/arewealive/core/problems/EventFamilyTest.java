package io.arewealive.core.problems;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventFamilyTest {

    private static Event event(EventType type, Severity severity, String subject, Map<String, String> details) {
        return new Event(EventStream.CLUSTER, 1, Instant.EPOCH, type, severity, subject, "", details);
    }

    @ParameterizedTest
    @CsvSource({
        "NODE, NODE_STATUS, 7",
        "PACKAGE, PACKAGE, package 7",
        "SERVICE, SERVICE, service 7",
        "SERVICE, INSTANCE, instance 7",
        "ACTION, ACTION, action 7"
    })
    void eventNeedsBothTheTypeAndTheNameOfTheSubject(EventFamily topic, EventType own, String subject) {
        for (EventType type : EventType.values()) {
            assertEquals(
                    type == own, topic.isAbout(event(type, Severity.INFO, "7", Map.of("id", "7")), subject), type::id);
        }
        assertFalse(topic.isAbout(event(own, Severity.INFO, "8", Map.of("id", "8")), subject));
    }

    @ParameterizedTest
    @CsvSource({
        "NODE, INFO, to, true",
        "NODE, CRITICAL, to, true",
        "NODE, WARNING, to, false",
        "JOB, INFO, over, true",
        "JOB, INFO, state, false",
        "SERVICE, INFO, code, true",
        "SERVICE, CRITICAL, code, true",
        "SERVICE, WARNING, code, false",
        "SERVICE, INFO, state, false",
        "SERVICE, INFO, code cause, false",
        "PACKAGE, INFO, over, false",
        "ACTION, INFO, over, false"
    })
    void onlyAnEventThatConsolesTakeForARecoveryEndsAWarning(
            EventFamily topic, Severity severity, String details, boolean ends) {
        Map<String, String> values = Stream.of(details.split(" ")).collect(Collectors.toMap(key -> key, key -> ""));
        assertEquals(ends, topic.reportsEnd(event(EventType.SERVICE, severity, "it", values), Severity.WARNING));
    }
}
