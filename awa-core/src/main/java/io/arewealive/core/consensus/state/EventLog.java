package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/** The latest events of one stream. Called from the loop only. */
public final class EventLog {

    static final int MAX_EVENTS = 4096;

    private final EventStream stream;
    private final Deque<Event> events = new ArrayDeque<>();
    private long lastNumber;
    private List<Event> copy = List.of();

    public EventLog(EventStream stream, long last) {
        this.stream = stream;
        this.lastNumber = last;
    }

    public Event add(
            long timeMillis,
            EventType type,
            Severity severity,
            String subject,
            String message,
            Map<String, String> details) {
        lastNumber++;
        var event = new Event(
                stream, lastNumber, Instant.ofEpochMilli(timeMillis), type, severity, subject, message, details);
        events.addLast(event);
        if (events.size() > MAX_EVENTS) {
            events.removeFirst();
        }
        return event;
    }

    public long lastNumber() {
        return lastNumber;
    }

    /** Returns all stored events in ascending order, as an immutable list that is shared until the next event. */
    public List<Event> all() {
        if (copy.isEmpty() || copy.get(copy.size() - 1).number() != lastNumber) {
            copy = List.copyOf(events);
        }
        return copy;
    }

    /** Returns the stored events with a greater number, in ascending order. */
    public List<Event> after(long number) {
        return events.stream().filter(event -> event.number() > number).toList();
    }

    /**
     * Creates a {@code RESYNC} event that stands in for missing events, which are no longer stored or were published
     * before this node joined. It directly precedes the first event that is delivered.
     *
     * @param after the number of the last event that was delivered; 0 if this node is new
     * @param next the first event to deliver
     */
    public static Event gap(EventStream stream, long after, Event next) {
        boolean isNewNode = after == 0;
        return new Event(
                stream,
                next.number() - 1,
                next.time(),
                EventType.RESYNC,
                isNewNode ? Severity.INFO : Severity.WARNING,
                "events",
                "events " + (after + 1) + " to " + (next.number() - 1)
                        + (isNewNode
                                ? " were published before this node joined"
                                : " are no longer stored; read the current state again"),
                Map.of("from", Long.toString(after + 1), "to", Long.toString(next.number() - 1)));
    }

    void write(WireWriter out) {
        out.i64(lastNumber);
        out.list(events, EventLog::writeEvent);
    }

    static EventLog read(EventStream stream, WireReader in) {
        var log = new EventLog(stream, in.i64());
        log.events.addAll(in.list(MAX_EVENTS, r -> readEvent(stream, r)));
        return log;
    }

    private static void writeEvent(WireWriter out, Event event) {
        out.i64(event.number()).i64(event.time().toEpochMilli());
        new ClusterEventDraft(event.type(), event.severity(), event.subject(), event.message(), event.details())
                .write(out);
    }

    private static Event readEvent(EventStream stream, WireReader in) {
        long number = in.i64();
        Instant time = Instant.ofEpochMilli(in.i64());
        ClusterEventDraft what = ClusterEventDraft.read(in);
        return new Event(
                stream, number, time, what.type(), what.severity(), what.subject(), what.message(), what.details());
    }
}
