package io.arewealive.snmp.mib;

import io.arewealive.event.Event;
import io.arewealive.internal.AlertDetails;
import io.arewealive.internal.show.Column;
import java.util.List;
import java.util.function.Function;

/** Defines {@code awaEventTable}. */
final class EventColumns {

    private EventColumns() {}

    static Table<Event> table() {
        return new Table<>(
                4,
                "awaEvent",
                "An event of the cluster.",
                "The newest events of the cluster, at most 1000. A receiver that missed notifications finds the events"
                        + " here by their numbers.",
                "Number of the event, assigned by the replicated log and identical on all nodes.",
                List.of(
                        Leaf.of(
                                2,
                                "awaEventNumber",
                                Syntax.COUNTER,
                                "events",
                                "Number of the event. Numbers increase by one. Events without a notification are"
                                        + " numbered as well, and a receiver may be configured for some types only:"
                                        + " awaEventTable contains the events that it did not receive. 0 in a"
                                        + " notification that is not an event of the cluster.",
                                Event::number),
                        Leaf.of(3, "awaEventTime", column("time")),
                        Leaf.of(4, "awaEventType", column("type")),
                        Leaf.of(5, "awaEventSeverity", Description.SEVERITY.words(), column("severity")),
                        Leaf.of(6, "awaEventSubject", column("subject")),
                        Leaf.of(7, "awaEventMessage", column("message")),
                        Leaf.of(8, "awaEventDetails", column("details")),
                        ofAlert(
                                9,
                                "awaEventAlert",
                                "The id of the alert that the event raises or clears",
                                AlertDetails::id),
                        ofAlert(
                                10,
                                "awaEventAlertCode",
                                "The code of that alert, as in awaProblemCode",
                                AlertDetails::code),
                        ofAlert(
                                11,
                                "awaEventRemedy",
                                "What to do about the alert that the event raises",
                                AlertDetails::remedy)),
                View::events);
    }

    private static Leaf<Event> ofAlert(
            int number, String name, String description, Function<AlertDetails, String> value) {
        return Leaf.of(
                number,
                name,
                Syntax.TEXT,
                "",
                description + "; empty for other events.",
                event -> AlertDetails.of(event).map(value).orElse(""));
    }

    private static Column<Event> column(String name) {
        return Event.COLUMNS.column(name);
    }
}
