package io.arewealive.jmx;

import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.event.Events;
import io.arewealive.internal.show.Words;
import io.arewealive.jmx.open.Row;
import io.arewealive.status.Severity;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import javax.management.openmbean.CompositeData;

/** Reads events through the Events MBean of a server. */
record RemoteEvents(Link link) implements Events {

    private static final String TYPE = "Events";

    @Override
    public long last(EventStream stream) {
        return switch (stream) {
            case LOCAL -> attribute("lastLocal", "LastLocal");
            case CLUSTER -> attribute("lastCluster", "LastCluster");
        };
    }

    @Override
    public List<Event> since(EventStream stream, long number, int limit) {
        return events(link.invoke(TYPE, "since", Duration.ZERO, Words.of(stream), number, limit));
    }

    /** Sends one long-poll request. The server waits for the first event, up to the given time. */
    static List<Event> poll(Link link, EventStream stream, long number, int limit, Duration wait) {
        return events(link.invoke(TYPE, "since", wait, Words.of(stream), number, limit, wait.toMillis()));
    }

    private static List<Event> events(Object answer) {
        return Arrays.stream((CompositeData[]) answer)
                .map(Row::of)
                .map(RemoteEvents::read)
                .toList();
    }

    /**
     * Converts a row to an event. A newer server may send a type or severity that this version does not know. Such an
     * event becomes a {@code RESYNC} event that keeps the original number and message.
     */
    static Event read(Row row) {
        try {
            return row.read(Event.COLUMNS);
        } catch (IllegalArgumentException e) {
            String number = Long.toString(row.number("number"));
            return new Event(
                    EventStream.valueOf(row.text("stream").toUpperCase(Locale.ROOT)),
                    row.number("number"),
                    row.time("time"),
                    EventType.RESYNC,
                    Severity.INFO,
                    row.text("subject"),
                    "an event that this version cannot read (" + row.text("type") + "): " + row.text("message"),
                    Map.of("from", number, "to", number, "type", row.text("type")));
        }
    }

    private long attribute(String field, String attribute) {
        return Row.ofAttributes(link.attributes(TYPE, List.of(attribute))).number(field);
    }
}
