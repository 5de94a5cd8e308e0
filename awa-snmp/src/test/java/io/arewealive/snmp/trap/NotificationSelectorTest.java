package io.arewealive.snmp.trap;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NotificationSelectorTest {

    @Test
    void sendsNothingForTheHistoryOfANodesHealth() {
        var change = new Event(
                EventStream.LOCAL,
                1,
                Instant.EPOCH,
                EventType.DEGRADED,
                Severity.INFO,
                "web-1",
                "the health of web-1 is down: queue",
                Map.of("health", "down", "failingChecks", "queue"));

        assertEquals(Optional.empty(), new NotificationSelector(Set.of()).of(change));
    }

    @Test
    void supportsExactlyTypesWithNotification() {
        Map<String, String> details = Map.of("job", "report", "code", "ER0023");
        List<String> supported = Arrays.stream(EventType.values())
                .filter(type -> new NotificationSelector(Set.of(type.id()))
                        .of(event(type, details, Optional.empty()))
                        .isPresent())
                .map(EventType::id)
                .sorted()
                .toList();

        assertEquals(supported, Notifier.types().subList(1, Notifier.types().size()));
        assertEquals(
                "awa.alert awa.check awa.degraded awa.leader awa.master awa.node.status awa.package awa.quorum awa.service",
                String.join(" ", Notifier.types()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # the receiver asks for | job   | announced by    | notification
                                | false |                 | awaAlertRaised
                                | true  |                 | awaJobFailed
                                | false | awa.node.status |
                                | false | awa.instance    | awaAlertRaised
                                | false | local           | awaAlertRaised
        awa.alert               | true  |                 | awaAlertRaised
        awa.alert               | false | awa.node.status | awaAlertRaised
        awa.degraded            | true  |                 | awaJobFailed
        awa.degraded            | false |                 |
        """)
    void alertIsOneNotification(@Nullable String type, boolean isJob, @Nullable String by, @Nullable String expected) {
        var selector = new NotificationSelector(type == null ? Set.of() : Set.of(type));
        Event event = event(EventType.DEGRADED, isJob ? Map.of("job", "report") : Map.of(), Optional.ofNullable(by));

        assertEquals(Optional.ofNullable(expected), selector.of(event));
    }

    private static Event event(EventType type, Map<String, String> details, Optional<String> announcedBy) {
        var alert = new AlertDetails("id", "code", Severity.CRITICAL, "web-1", "", Optional.empty(), announcedBy);
        return new Event(
                EventStream.CLUSTER, 1, Instant.EPOCH, type, Severity.CRITICAL, "web-1", "!", alert.with(details));
    }
}
