package io.arewealive.core.simulation;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.arewealive.core.alerts.rules.Alert;
import io.arewealive.event.Event;
import io.arewealive.event.EventStream;
import io.arewealive.event.EventType;
import io.arewealive.internal.AlertDetails;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A receiver of the events of alerts and of nodes, with the invariants of these events. */
final class EventInbox {
    /** The cluster events in the order of their first arrival. */
    private final List<Event> received = new ArrayList<>();

    private final Set<Event> known = new HashSet<>();
    private final Trace trace;
    private boolean hasGap;

    EventInbox(Trace trace) {
        this.trace = trace;
    }

    static boolean accepts(Event event) {
        return event.type() == EventType.NODE_STATUS
                || event.type() == EventType.RESYNC
                || AlertDetails.of(event).isPresent();
    }

    void receive(Event event) {
        hasGap |= event.type() == EventType.RESYNC;
        if (event.stream() == EventStream.LOCAL) {
            return;
        }
        if (known.add(event)) {
            received.add(event);
        } else {
            trace.reached("duplicate event", true);
        }
    }

    /** Requires that each transition has one event, and each open alert one that has raised it. */
    void checkPublished(List<Event> published, List<Alert> open) {
        Set<String> raised = new HashSet<>();
        Set<String> cleared = new HashSet<>();
        for (Event event : published) {
            AlertDetails.of(event).ifPresent(alert -> {
                assertFalse(cleared.contains(alert.id()), () -> "an event after the end: " + event);
                assertTrue((alert.isRaised() ? raised : cleared).add(alert.id()), () -> "published twice: " + event);
                trace.reached(
                        "alert that another event has announced",
                        alert.announcedBy().isPresent());
            });
        }
        if (published.get(0).number() == 1) {
            assertTrue(raised.containsAll(cleared), "cleared, but never raised");
            raised.removeAll(cleared);
            assertTrue(
                    raised.equals(Set.copyOf(open.stream().map(Alert::id).toList())),
                    () -> "the events leave " + raised + " open instead of " + open);
        }
    }

    /**
     * Compares what has arrived with what was published since the first event that has.
     *
     * @param isComplete whether no event was lost with the cluster's data, or left to a leader of an earlier version
     */
    Optional<String> compare(List<Event> published, boolean isComplete) {
        if (!isComplete || hasGap || received.isEmpty()) {
            return Optional.empty();
        }
        List<Event> expected = published.stream()
                .filter(event ->
                        accepts(event) && event.number() >= received.get(0).number())
                .toList();
        trace.reached("events compared", true);
        return received.stream().filter(published::contains).toList().equals(expected)
                ? Optional.empty()
                : Optional.of("the receiver of events has " + numbers(received) + " instead of " + numbers(expected));
    }

    private static List<Long> numbers(List<Event> events) {
        return events.stream().map(Event::number).toList();
    }
}
