package io.arewealive.http.page;

import io.arewealive.event.Event;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.AnonymousStatus;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Removes exception messages and program output from events, as {@link AnonymousStatus} does from the status. */
final class AnonymousEvents {

    /** The events that never quote a failure. */
    private static final Set<EventType> WITHOUT_QUOTE = Set.of(
            EventType.NODE_STATUS, EventType.TABLE_CHANGE, EventType.LEADER, EventType.VOTERS, EventType.MAINTENANCE);

    private AnonymousEvents() {}

    static List<Event> of(List<Event> events) {
        return events.stream()
                .map(event -> WITHOUT_QUOTE.contains(event.type()) ? event : withoutQuote(event))
                .toList();
    }

    private static Event withoutQuote(Event event) {
        String message = event.message();
        // The message of an alert begins with the alert's subject and a colon.
        boolean isAlert =
                event.type() == EventType.DEGRADED && AlertDetails.of(event).isPresent();
        int start = isAlert ? message.indexOf(": ") + 1 : 0;
        return new Event(
                event.stream(),
                event.number(),
                event.time(),
                event.type(),
                event.severity(),
                event.subject(),
                message.substring(0, start) + AnonymousStatus.shortened(message.substring(start)),
                Map.of());
    }
}
