package io.arewealive.core.consensus.state;

import io.arewealive.core.base.wire.WireException;
import io.arewealive.core.base.wire.WireReader;
import io.arewealive.core.base.wire.WireWriter;
import io.arewealive.core.consensus.state.ClusterState.CommandContext;
import io.arewealive.event.EventType;
import io.arewealive.status.Severity;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * A cluster event before it is published. It gets its number and time when the command that contains it is applied. If
 * that command grants a lease, the detail {@code token} contains the number of the lease.
 */
public record ClusterEventDraft(
        EventType type, Severity severity, String subject, String message, Map<String, String> details) {

    private static final int MAX_NAME = 64;
    private static final int MAX_TEXT = 4096;
    private static final int MAX_DETAILS = 64;

    /** Copies the details, sorted by key. */
    public ClusterEventDraft {
        details = Collections.unmodifiableMap(new TreeMap<>(details));
    }

    void addTo(CommandContext context, long lease) {
        Map<String, String> all = new TreeMap<>(details);
        if (lease != 0) {
            all.put("token", Long.toString(lease));
        }
        context.addEvent(type, severity, subject, message, all);
    }

    void write(WireWriter out) {
        out.text(type.id())
                .text(severity.word())
                .text(subject, MAX_TEXT)
                .text(message, MAX_TEXT)
                .list(details.entrySet(), (w, e) -> w.text(e.getKey(), MAX_TEXT).text(e.getValue(), MAX_TEXT));
    }

    static ClusterEventDraft read(WireReader in) {
        EventType type = constant(EventType.values(), in.text(MAX_NAME), EventType::id);
        Severity severity = constant(Severity.values(), in.text(MAX_NAME), Severity::word);
        String subject = in.text(MAX_TEXT);
        String message = in.text(MAX_TEXT);
        Map<String, String> details = new TreeMap<>();
        in.list(MAX_DETAILS, r -> Map.entry(r.text(MAX_TEXT), r.text(MAX_TEXT)))
                .forEach(e -> details.put(e.getKey(), e.getValue()));
        return new ClusterEventDraft(type, severity, subject, message, details);
    }

    private static <E> E constant(E[] all, String word, Function<E, String> words) {
        for (E one : all) {
            if (words.apply(one).equals(word)) {
                return one;
            }
        }
        throw new WireException("unknown event type or severity: " + word);
    }
}
