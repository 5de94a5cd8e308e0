package io.arewealive.event;

import io.arewealive.internal.show.Column;
import io.arewealive.internal.show.Columns;
import io.arewealive.part.Internal;
import io.arewealive.status.Severity;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An event, such as a node going offline or an alert being raised.
 *
 * @param stream the stream that it belongs to
 * @param number its number in the {@linkplain EventStream stream}
 * @param time when it happened, by the clock of the node that observed it (local) or of the leader (cluster)
 * @param type the type of the event
 * @param severity its severity
 * @param subject what it affects: a node's name, {@code cluster}, a setting's key
 * @param message one human-readable sentence
 * @param details the same information for programs, for example {@code from}, {@code to}, {@code reason},
 *     {@code version}
 */
public record Event(
        EventStream stream,
        long number,
        Instant time,
        EventType type,
        Severity severity,
        String subject,
        String message,
        Map<String, String> details) {

    /**
     * The columns of this record.
     *
     * @hidden
     */
    @Internal
    @SuppressWarnings({"exports", "InvalidBlockTag"}) // only for the modules of AWA; javadoc allows the tag here
    public static final Columns<Event> COLUMNS = new Columns<>(
            "Event",
            "An event.",
            List.of(
                    Column.word(
                            "stream",
                            "Stream of the event: local (observed by this node) or cluster (agreed by all nodes).",
                            Event::stream),
                    Column.number(
                            "number", "events", "Number of the event in its stream, starting at 1.", Event::number),
                    Column.time(
                            "time",
                            "When the event happened, by this node's clock (local stream) or the"
                                    + " leader's clock (cluster stream).",
                            Event::time),
                    Column.text(
                            "type",
                            "Type of the event, for example awa.node.status.",
                            event -> event.type().id()),
                    Column.word("severity", "Severity of the event: info, warning or critical.", Event::severity),
                    Column.text(
                            "subject",
                            "Subject of the event: a node name, the word cluster, or a setting key.",
                            Event::subject),
                    Column.text("message", "Description of the event, in one sentence.", Event::message),
                    Column.pairs(
                            "details",
                            "Machine-readable details of the event, for example from, to and reason.",
                            Event::details)),
            row -> new Event(
                    row.word("stream", EventStream.class),
                    row.number("number"),
                    row.time("time"),
                    EventType.of(row.text("type")),
                    row.word("severity", Severity.class),
                    row.text("subject"),
                    row.text("message"),
                    row.pairs("details")));

    /** Copies the details, sorted by key. */
    public Event {
        details = java.util.Collections.unmodifiableMap(new TreeMap<>(details));
    }
}
