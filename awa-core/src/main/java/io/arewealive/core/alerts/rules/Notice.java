package io.arewealive.core.alerts.rules;

import io.arewealive.event.Event;
import java.time.Instant;
import java.util.List;

/** One message to a receiver. */
public sealed interface Notice {

    /** Returns the alerts that it raises or clears. */
    default List<Alert> transitions() {
        return List.of();
    }

    /** The cluster has a quorum. */
    record Heartbeat() implements Notice {}

    /** An alert was raised, or cleared. */
    record Transition(Alert alert) implements Notice {
        @Override
        public List<Alert> transitions() {
            return List.of(alert);
        }
    }

    /** Cluster events, for a receiver that asks for them. */
    record Events(List<Event> events) implements Notice {}

    /**
     * The open alerts, in place of many or lost transitions.
     *
     * @param transitions those that it replaces, as far as they are known
     * @param isComplete whether these are all since the previous message
     */
    record Summary(String id, Instant time, List<Alert> transitions, List<Alert> open, boolean isComplete)
            implements Notice {}
}
